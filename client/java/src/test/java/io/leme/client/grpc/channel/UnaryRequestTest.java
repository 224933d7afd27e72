package io.leme.client.grpc.channel;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.grpc.MethodDescriptor;
import io.leme.client.LemeClient;
import io.leme.client.fake.FakeEtcd;
import io.leme.client.fake.FakeStore;
import io.leme.client.grpc.stream.GrpcWatches;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class UnaryRequestTest {
    private static final MethodDescriptor.Marshaller<RangeRequest> RANGES =
            KVGrpc.getRangeMethod().getRequestMarshaller();

    @Test
    void aCancellationWhileARetryIsBeingSentIsNoError() throws Exception {
        var logged = new ListAppender<ILoggingEvent>();
        logged.start();
        var log = (Logger) LoggerFactory.getLogger(ClientContext.class);
        log.addAppender(logged);
        try (FakeEtcd etcd = FakeEtcd.startInProcess(new FakeStore());
                LemeClient client = LemeClient.builder().endpoints(etcd.endpoint()).build()) {
            etcd.faults().unavailable(1, "etcdserver: no leader");
            ClientContext context = ((GrpcWatches) client.watches()).context();
            var marshaller = new CancellingMarshaller();
            var method =
                    KVGrpc.getRangeMethod().toBuilder().setRequestMarshaller(marshaller).build();

            CompletableFuture<?> result =
                    new UnaryCalls(context, Duration.ofMinutes(4))
                            .read(method, RangeRequest.getDefaultInstance(), response -> response);
            marshaller.result.complete(result);

            assertThat(result.handle((value, failure) -> result.isCancelled()).get()).isTrue();
            var retryEnded = new CompletableFuture<Boolean>();
            assertThat(context.schedule(0, () -> retryEnded.complete(true))).isTrue();
            assertThat(retryEnded.get()).isTrue();
            assertThat(logged.list).isEmpty();
        } finally {
            log.detachAppender(logged);
        }
    }

    /// Cancels the request in the middle of its second attempt.
    private static final class CancellingMarshaller
            implements MethodDescriptor.Marshaller<RangeRequest> {
        final CompletableFuture<CompletableFuture<?>> result = new CompletableFuture<>();
        private final AtomicInteger attempts = new AtomicInteger();

        @Override
        public InputStream stream(RangeRequest request) {
            if (attempts.incrementAndGet() == 2) {
                result.join().cancel(true);
            }
            return RANGES.stream(request);
        }

        @Override
        public RangeRequest parse(InputStream request) {
            return RANGES.parse(request);
        }
    }
}
