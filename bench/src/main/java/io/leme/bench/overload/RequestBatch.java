package io.leme.bench.overload;

import io.leme.testbed.http.ExcerptHandler;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.http.ResponseHandler;
import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.load.Load;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;

/// A fixed number of HTTP requests whose [Outcomes] are counted.
///
/// @param left whether the client has disconnected on purpose
record RequestBatch(HttpConnections connections, FixedCountRun run, AtomicBoolean left) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    static RequestBatch start(
            HttpConnections connections,
            int count,
            IntFunction<OutgoingRequest> requests,
            Outcomes outcomes) {
        var left = new AtomicBoolean();
        FixedCountRun.Sender sender =
                (slot, number, done) ->
                        connections.send(
                                slot, requests.apply((int) number), counted(outcomes, left, done));
        var run = new FixedCountRun(count, connections.slots(), sender);
        run.start();
        return new RequestBatch(connections, run, left);
    }

    void await() throws IOException, InterruptedException {
        await(run);
    }

    static void await(FixedCountRun run) throws IOException, InterruptedException {
        if (!run.await(TIMEOUT)) {
            throw new IOException("requests had not ended after " + TIMEOUT.toSeconds() + " s");
        }
    }

    /// Closes the connections after a time, or when all requests have ended.
    void leaveAfter(Duration time) throws IOException, InterruptedException {
        var _ = run.await(time);
        left.set(true);
        connections.disconnect();
        await();
    }

    private static ResponseHandler counted(Outcomes outcomes, AtomicBoolean left, Load.Done done) {
        long start = System.nanoTime();
        return new ExcerptHandler(0) {
            @Override
            public void ended(int status) {
                outcomes.add(Integer.toString(status), beginning(), start);
                done.succeeded();
            }

            @Override
            public void failed(Throwable cause) {
                outcomes.add(left.get() ? Outcomes.LEFT : Outcomes.CLOSED, cause.toString(), start);
                done.failed(cause);
            }
        };
    }
}
