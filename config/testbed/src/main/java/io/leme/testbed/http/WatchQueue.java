package io.leme.testbed.http;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// Queues the events of a watch for a thread that waits for them. The watch must not end.
public final class WatchQueue implements ApiWatch.Listener {
    static final int MAX_EVENTS = 10_000;

    private final BlockingQueue<ObjectHead> events = new LinkedBlockingQueue<>(MAX_EVENTS);

    /// Consumes events until one matches.
    ///
    /// @return false if none has in that time
    /// @throws IOException if the watch has ended, or the queue has overflowed
    public boolean await(Predicate<ObjectHead> wanted, Duration longest)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + longest.toNanos();
        while (true) {
            ObjectHead event = events.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (event != null && event.eventType().equals("ERROR")) {
                throw new IOException(event.name());
            }
            if (event == null || wanted.test(event)) {
                return event != null;
            }
        }
    }

    @Override
    public void changed(ApiWatch watch, ObjectHead event) {
        add(event);
    }

    @Override
    public void ended() {
        failed("the server has ended a watch");
    }

    @Override
    public void refused(int status) {
        failed("a watch was refused with " + status);
    }

    @Override
    public void failed(String problem) {
        add(new ObjectHead("ERROR", problem, "", "", ""));
    }

    private void add(ObjectHead event) {
        if (!events.offer(event)) {
            events.clear();
            failed("more than " + MAX_EVENTS + " events of a watch were not read");
        }
    }
}
