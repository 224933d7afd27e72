package io.leme.bench.load;

import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;

/// Sends a fixed number of requests as fast as possible, to fill a store. For one run.
public final class StoreFiller {
    private static final int PROGRESS_SECONDS = 10;

    /// Gives up after this many progress intervals without a new request.
    private static final int MAX_IDLE_INTERVALS = 6;

    private final Load load;
    private final long requests;
    private final int inFlight;
    private final AtomicLong next = new AtomicLong();
    private final CountDownLatch ended;
    private final AtomicReference<Optional<Throwable>> failure =
            new AtomicReference<>(Optional.empty());

    public StoreFiller(Load load, long requests, int inFlight) {
        this.load = load;
        this.requests = requests;
        this.inFlight = (int) Math.min(inFlight, requests);
        this.ended = new CountDownLatch(this.inFlight);
    }

    /// @throws IllegalStateException if a request failed, or none ended for a minute
    public void run() throws InterruptedException {
        run(done -> {});
    }

    /// Like [#run()], and reports the number of started requests every ten seconds.
    public void run(LongConsumer progress) throws InterruptedException {
        for (int slot = 0; slot < inFlight; slot++) {
            startNext(slot % load.connectionCount());
        }
        long before = 0;
        int idle = 0;
        while (!ended.await(PROGRESS_SECONDS, TimeUnit.SECONDS)) {
            long now = Math.min(next.get(), requests);
            progress.accept(now);
            idle = now == before ? idle + 1 : 0;
            if (idle == MAX_IDLE_INTERVALS) {
                throw new IllegalStateException("the store stopped answering while it was filled");
            }
            before = now;
        }
        failure.get()
                .ifPresent(cause -> {
                    throw new IllegalStateException(
                            "the store could not be filled: " + cause, cause);
                });
    }

    private void startNext(int connection) {
        long number = next.getAndIncrement();
        if (number >= requests || failure.get().isPresent()) {
            ended.countDown();
            return;
        }
        load.start(
                connection,
                number,
                Load.Done.of(
                        () -> startNext(connection),
                        cause -> {
                            failure.compareAndSet(Optional.empty(), Optional.of(cause));
                            ended.countDown();
                        }));
    }
}
