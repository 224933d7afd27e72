package io.leme.store.rpc.kv;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.leme.common.top.KeyGrouping;
import io.leme.common.top.TrafficKind;
import io.leme.common.top.TrafficMeter;
import io.leme.store.rpc.top.CallOrigin;
import io.leme.store.service.CallerAuthenticator;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Counts the reads and writes of the KV service in a [TrafficMeter], while somebody looks at it.
///
/// Only calls that succeed are counted, so a client can't name keys that it may not touch. Of a
/// transaction, each operation of the branch that was executed counts. A write has the bytes of its
/// key and value, and a read those of its response.
public final class KvTrafficInterceptor implements ServerInterceptor {
    private final TrafficMeter meter;
    private final CallerAuthenticator callers;

    public KvTrafficInterceptor(TrafficMeter meter, CallerAuthenticator callers) {
        this.meter = meter;
        this.callers = callers;
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata metadata, ServerCallHandler<ReqT, RespT> next) {
        if (!meter.isCounting()) {
            return next.startCall(call, metadata);
        }
        var counted = new CountedCall<>(call, metadata);
        return new SimpleForwardingServerCallListener<>(next.startCall(counted, metadata)) {
            @Override
            public void onMessage(ReqT message) {
                counted.request = message;
                super.onMessage(message);
            }
        };
    }

    /// The threads that use it follow each other: the request, the responses, the end.
    private final class CountedCall<ReqT, RespT> extends SimpleForwardingServerCall<ReqT, RespT> {
        private final Metadata metadata;
        private final Context context = Context.current();
        private @Nullable Object request;
        private @Nullable TxnResponse executed;
        private long responseBytes;
        private @Nullable CallOrigin origin;

        CountedCall(ServerCall<ReqT, RespT> call, Metadata metadata) {
            super(call);
            this.metadata = metadata;
        }

        @Override
        public void sendMessage(RespT message) {
            // Sending releases a response, or in the case of a lazy one produces it.
            switch (message) {
                case TxnResponse txn -> executed = txn;
                case BufferedRangeResponse piece -> responseBytes += piece.keys().bytes();
                case KnownLength encoded -> responseBytes += length(encoded);
                default -> {}
            }
            super.sendMessage(message);
            if (message instanceof LazyRangeResponse lazy) {
                responseBytes += lazy.sentBytes();
            }
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (status.isOk()) {
                switch (request) {
                    case PutRequest put -> count(put);
                    case DeleteRangeRequest delete -> count(delete);
                    case RangeRequest range -> count(range, responseBytes);
                    case TxnRequest txn when executed != null -> count(txn, executed);
                    case null, default -> {}
                }
            }
            super.close(status, trailers);
        }

        private void count(TxnRequest txn, TxnResponse response) {
            List<RequestOp> branch =
                    response.getSucceeded() ? txn.getSuccessList() : txn.getFailureList();
            for (int i = 0; i < Math.min(branch.size(), response.getResponsesCount()); i++) {
                RequestOp operation = branch.get(i);
                ResponseOp result = response.getResponses(i);
                switch (operation.getRequestCase()) {
                    case REQUEST_PUT -> count(operation.getRequestPut());
                    case REQUEST_DELETE_RANGE -> count(operation.getRequestDeleteRange());
                    case REQUEST_RANGE ->
                            count(operation.getRequestRange(), result.getSerializedSize());
                    case REQUEST_TXN -> count(operation.getRequestTxn(), result.getResponseTxn());
                    case REQUEST_NOT_SET -> {}
                }
            }
        }

        private void count(PutRequest put) {
            int bytes = put.getKey().size() + put.getValue().size();
            count(TrafficKind.WRITES, put.getKey(), ByteString.EMPTY, bytes);
        }

        private void count(DeleteRangeRequest delete) {
            count(
                    TrafficKind.WRITES,
                    delete.getKey(),
                    delete.getRangeEnd(),
                    delete.getKey().size());
        }

        private void count(RangeRequest range, long bytes) {
            count(TrafficKind.READS, range.getKey(), range.getRangeEnd(), bytes);
        }

        private void count(TrafficKind kind, ByteString from, ByteString end, long bytes) {
            int weight = meter.sample(kind, bytes);
            if (weight > 0) {
                if (origin == null) {
                    origin = new CallOrigin(this, metadata, context, callers);
                }
                String key = KeyGrouping.commonPrefix(text(from), text(end));
                meter.add(kind, key, origin.name(), weight, bytes);
            }
        }
    }

    private static String text(ByteString key) {
        return key.substring(0, Math.min(key.size(), KeyGrouping.MAX_KEY_BYTES))
                .toString(StandardCharsets.ISO_8859_1);
    }

    private static int length(KnownLength message) {
        try {
            return message.available();
        } catch (IOException inMemory) {
            throw new UncheckedIOException(inMemory);
        }
    }
}
