package io.leme.gateway.keys.grpc;

import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.StoreException;
import io.leme.gateway.http.GrpcProtocol;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/// gRPC's health checks, by which clients avoid a gateway that has lost its store. They come before
/// the login, so anybody may call them.
///
/// Threads: any.
final class HealthMethods {
    /// Further watchers are told that there are no checks, after which clients use the connection.
    private static final int MAX_WATCHERS = 1000;

    private static final int MAX_REQUEST_BYTES = 1024;

    private final BooleanSupplier isHealthy;
    private final Semaphore watchers = new Semaphore(MAX_WATCHERS);

    /// @param isHealthy may wait briefly
    HealthMethods(BooleanSupplier isHealthy) {
        this.isHealthy = isHealthy;
    }

    /// As in etcd, the only service is the one without a name.
    Reply answer(Request request) {
        try {
            boolean known =
                    GrpcFrames.single(request, HealthCheckRequest.parser(), MAX_REQUEST_BYTES)
                            .getService()
                            .isEmpty();
            if (request.path().equals(GrpcProtocol.HEALTH + "Check")) {
                return known
                        ? GrpcReplies.of(response(true))
                        : GrpcReplies.failure(
                                KeyErrors.rejected(ErrorCode.NOT_FOUND, "grpc: unknown service"));
            }
            if (request.path().equals(GrpcProtocol.HEALTH + "Watch") && watchers.tryAcquire()) {
                var type = new HttpField("content-type", GrpcProtocol.CONTENT_TYPE);
                return new Reply.Stream(Reply.OK, List.of(type), new Changes(known));
            }
            throw KeyErrors.rejected(
                    ErrorCode.UNIMPLEMENTED, "grpc: the gateway does not serve this method");
        } catch (StoreException | ApiException failure) {
            return GrpcReplies.failure(failure);
        }
    }

    private HealthCheckResponse response(boolean known) {
        ServingStatus status = ServingStatus.SERVICE_UNKNOWN;
        if (known) {
            status = isHealthy.getAsBoolean() ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
        }
        return HealthCheckResponse.newBuilder().setStatus(status).build();
    }

    private final class Changes implements Reply.Source {
        private final boolean known;
        private final AtomicBoolean open = new AtomicBoolean(true);
        private final CountDownLatch stopped = new CountDownLatch(1);

        Changes(boolean known) {
            this.known = known;
        }

        @Override
        public void writeTo(Reply.Sink sink) throws InterruptedException {
            HealthCheckResponse sent = HealthCheckResponse.getDefaultInstance();
            do {
                HealthCheckResponse now = response(known);
                if (!now.equals(sent) && !sink.write(List.of(Message.of(GrpcFrames.framed(now))))) {
                    return;
                }
                sent = now;
            } while (!stopped.await(1, TimeUnit.SECONDS));
        }

        @Override
        public List<HttpField> trailers() {
            return GrpcReplies.trailers(GrpcReplies.etcd(KeyErrors.cancelled()));
        }

        @Override
        public void stop() {
            stopped.countDown();
            if (open.getAndSet(false)) {
                watchers.release();
            }
        }
    }
}
