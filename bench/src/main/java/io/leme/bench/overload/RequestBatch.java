package io.leme.bench.overload;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.bench.http.HttpConnections;
import io.leme.bench.http.OutgoingRequest;
import io.leme.bench.http.ResponseHandler;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/// Sends a number of requests, one at a time on each slot of some connections. It keeps only the
/// start of each response, so that the driver needs little time and memory.
final class RequestBatch {
    static final int TIMEOUT_SECONDS = 120;
    private static final int DETAIL_BYTES = 300;

    private final HttpConnections connections;
    private final int count;
    private final IntFunction<OutgoingRequest> requests;
    private final Outcomes outcomes;
    private final AtomicInteger next = new AtomicInteger();
    private final CountDownLatch open;
    private volatile boolean left;

    private RequestBatch(
            HttpConnections connections,
            int count,
            IntFunction<OutgoingRequest> requests,
            Outcomes outcomes) {
        this.connections = connections;
        this.count = count;
        this.requests = requests;
        this.outcomes = outcomes;
        this.open = new CountDownLatch(count);
    }

    static RequestBatch start(
            HttpConnections connections,
            int count,
            IntFunction<OutgoingRequest> requests,
            Outcomes outcomes) {
        var batch = new RequestBatch(connections, count, requests, outcomes);
        for (int slot = 0; slot < connections.slots(); slot++) {
            batch.sendNext(slot);
        }
        return batch;
    }

    /// @throws IOException if requests stay without a response
    void await() throws IOException, InterruptedException {
        if (!open.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IOException(
                    "%d requests had not ended after %d s"
                            .formatted(open.getCount(), TIMEOUT_SECONDS));
        }
    }

    /// Closes the connections after a time, or when all requests have ended.
    void leaveAfter(Duration time) throws IOException, InterruptedException {
        var _ = open.await(time.toNanos(), TimeUnit.NANOSECONDS);
        left = true;
        connections.disconnect();
        await();
    }

    private void sendNext(int slot) {
        int number = next.getAndIncrement();
        if (number < count) {
            connections.send(slot, requests.apply(number), new CountedResponse(slot));
        }
    }

    private final class CountedResponse implements ResponseHandler {
        private final int slot;
        private final long startNanos = System.nanoTime();
        private String detail = "";

        CountedResponse(int slot) {
            this.slot = slot;
        }

        @Override
        public void part(ByteBuf piece) {
            if (detail.isEmpty()) {
                detail =
                        piece.toString(
                                piece.readerIndex(),
                                Math.min(DETAIL_BYTES, piece.readableBytes()),
                                UTF_8);
            }
        }

        @Override
        public void ended(int status) {
            end(Integer.toString(status), detail);
        }

        @Override
        public void failed(Throwable cause) {
            end(left ? Outcomes.LEFT : Outcomes.CLOSED, cause.toString());
        }

        private void end(String outcome, String text) {
            outcomes.add(outcome, text, startNanos);
            open.countDown();
            sendNext(slot);
        }
    }
}
