package io.leme.gateway.fault;

import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/// A watch whose events the rules may hold back, or replace by its end. It holds one event at most;
/// the later ones wait in the real watch, as they do for any slow reader.
///
/// Threads: one reader, which may be an event loop; any thread may close it. While an event is
/// held, a virtual thread waits for the time.
final class FaultyWatch implements ObjectWatch {
    private static final List<FaultType> POSSIBLE =
            List.of(FaultType.WATCH_EXPIRED, FaultType.WATCH_BREAK, FaultType.WATCH_LAG);
    private static final long RECHECK_NANOS = Duration.ofSeconds(1).toNanos();

    private final ObjectWatch real;
    private final FaultTarget request;
    private final FaultRules rules;
    private final boolean marksEndOfState;
    private Runnable ready = () -> {};
    private volatile boolean closed;
    private volatile @Nullable Thread timer;
    private @Nullable Hold hold;
    private boolean ended;

    /// Whether the events are still those of the initial state. Chaos skips them, because a watch
    /// that ends among them has to restart, and would never get through a large state.
    private boolean inState;

    /// Since when events have been waiting. A lag counts from then, so that lags don't add up.
    private OptionalLong busySinceNanos = OptionalLong.empty();

    private record Hold(WatchSignal.Changed event, InjectedFault fault, CountDownLatch over) {}

    FaultyWatch(ObjectWatch real, ListOptions options, FaultTarget request, FaultRules rules) {
        this.real = real;
        this.request = request;
        this.rules = rules;
        this.inState = options.sendInitialEvents().orElse(options.version().orElse(0L) == 0);
        this.marksEndOfState = options.allowWatchBookmarks();
    }

    @Override
    public WatchSignal next() throws InterruptedException {
        WatchSignal signal = poll();
        while (signal == null) {
            if (hold == null) {
                signal = pass(real.next());
            } else {
                hold.over().await();
                signal = poll();
            }
        }
        return signal;
    }

    @Override
    public @Nullable WatchSignal poll() {
        if (ended) {
            return new WatchSignal.Ended();
        }
        if (hold != null) {
            return hold.over().getCount() == 0 ? release(hold) : null;
        }
        WatchSignal signal = real.poll();
        if (signal == null) {
            busySinceNanos = OptionalLong.empty();
            inState &= marksEndOfState;
            return null;
        }
        return pass(signal);
    }

    /// @return null if the signal is held back
    private @Nullable WatchSignal pass(WatchSignal signal) {
        if (!(signal instanceof WatchSignal.Changed event)) {
            inState = false;
            return signal;
        }
        inState &= event.type() == WatchSignal.ChangeType.ADDED;
        List<ActiveRule> active = rules.active();
        if (active.isEmpty()) {
            return event;
        }
        if (busySinceNanos.isEmpty()) {
            busySinceNanos = OptionalLong.of(rules.nanoTime());
        }
        List<ActiveRule> concerned =
                inState ? active.stream().filter(rule -> !rule.isChaos()).toList() : active;
        for (InjectedFault fault : FaultRules.pick(concerned, request.of(event), POSSIBLE)) {
            if (fault.inject(effect(fault))) {
                return strike(event, fault);
            }
        }
        return event;
    }

    private static String effect(InjectedFault fault) {
        if (fault.type() == FaultType.WATCH_BREAK) {
            return "the watch ended before it";
        }
        String held = "held back for " + fault.durationText();
        return fault.type() == FaultType.WATCH_LAG
                ? held
                : held + ", then the watch ended with 410 in its place";
    }

    private @Nullable WatchSignal strike(WatchSignal.Changed event, InjectedFault fault) {
        if (fault.type() == FaultType.WATCH_BREAK) {
            return end(new WatchSignal.Ended());
        }
        long nanos = busySinceNanos.orElseThrow() + fault.duration().toNanos() - rules.nanoTime();
        var held = new Hold(event, fault, new CountDownLatch(1));
        if (nanos <= 0) {
            return release(held);
        }
        hold = held;
        Runnable wake = ready;
        Thread started = Thread.startVirtualThread(() -> await(held, nanos, wake));
        timer = started;
        if (closed) {
            started.interrupt();
        }
        return null;
    }

    private static void await(Hold held, long nanos, Runnable wake) {
        try {
            held.fault().rule().sleep(nanos);
        } catch (InterruptedException _) {
            // The watch is closed, and its reader has to learn that.
        }
        held.over().countDown();
        wake.run();
    }

    private WatchSignal release(Hold held) {
        hold = null;
        InjectedFault fault = held.fault();
        if (closed) {
            return end(new WatchSignal.Ended());
        }
        return fault.type() == FaultType.WATCH_LAG || fault.rule().isStopped()
                ? held.event()
                : end(
                        new WatchSignal.Failed(
                                fault.signed(ApiErrors.expired("too old resource version"))));
    }

    private WatchSignal end(WatchSignal last) {
        ended = true;
        real.close();
        return last;
    }

    @Override
    public boolean whenReady(Runnable action) {
        ready = action;
        return real.whenReady(action);
    }

    @Override
    public long nanosToNext() {
        return hold == null ? real.nanosToNext() : RECHECK_NANOS;
    }

    @Override
    public void requestProgress() {
        real.requestProgress();
    }

    @Override
    public void close() {
        closed = true;
        real.close();
        Thread waiting = timer;
        if (waiting != null) {
            waiting.interrupt();
        }
    }
}
