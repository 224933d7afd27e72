package io.leme.store.rpc.http2;

import com.google.protobuf.MessageLite;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.leme.store.base.BytePool;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.call.Statuses;
import io.leme.store.rpc.limit.DirectMemory;

/// Fails a call whose large response does not fit into [DirectMemory]. The error of a unary call
/// says that the request was carried out, because it may be a committed write. Ranges and watches
/// make this check themselves, while they encode their messages.
public final class ResponseAdmission implements ServerInterceptor {
    private final Object buffering = new Object();

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        return next.startCall(new AdmittedCall<>(call), headers);
    }

    private final class AdmittedCall<ReqT, RespT> extends SimpleForwardingServerCall<ReqT, RespT> {
        private boolean refused;
        private boolean closedByGrpc;

        AdmittedCall(ServerCall<ReqT, RespT> call) {
            super(call);
        }

        /// The sender of a stream gets an exception, so that it stops.
        @Override
        public void sendMessage(RespT message) {
            if (!(message instanceof MessageLite sized)
                    || sized.getSerializedSize() < BytePool.SMALL_BYTES) {
                super.sendMessage(message);
                return;
            }
            if (trySend(message, sized.getSerializedSize())) {
                return;
            }
            if (!getMethodDescriptor().getType().serverSendsOneMessage()) {
                throw new StoreErrorException(StoreError.NO_ROOM_FOR_ANSWER);
            }
            refused = true;
        }

        private boolean trySend(RespT message, int bytes) {
            synchronized (buffering) {
                if (!DirectMemory.hasRoom(bytes)) {
                    return false;
                }
                try {
                    super.sendMessage(message);
                    return true;
                } catch (OutOfMemoryError noBuffer) {
                    closedByGrpc = true;
                    return false;
                }
            }
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (!closedByGrpc) {
                super.close(refused ? Statuses.of(StoreError.RESULT_TOO_LARGE) : status, trailers);
            }
        }
    }
}
