package io.leme.store.service.space;

import io.leme.common.top.KeyGrouping;
import io.leme.common.top.SpaceUsage;
import io.leme.common.top.TrafficMeter;
import io.leme.store.base.Ticker;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.ReadViewSource;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the last result of a scan for a few groupings, and scans again when somebody reads one
/// that is old. The scans take turns. They rest after each step, so that they take a tenth of one
/// thread's time, or a third for the first scan of a grouping, for which somebody waits.
///
/// Threads: any. One step runs at a time, without the lock.
public final class SpaceScans {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceScans.class);
    private static final int REST_PER_WORK = 9;
    private static final int FIRST_REST_PER_WORK = 2;

    /// A result is kept for this time, and longer by the work of its scan.
    private static final long FRESH_NANOS = Duration.ofSeconds(10).toNanos();

    /// On average, the repeated scans of all groupings take at most a hundredth of one thread's
    /// time.
    private static final long FRESH_PER_WORK = 100;

    /// While the store changes little, the scans take a thousandth of that time.
    private static final long USABLE_PER_WORK = 1000;

    private final ReadViewSource views;
    private final Steps steps;
    private final Ticker ticker;
    private final InstantSource clock;

    /// In the order in which they were last read.
    private final SequencedMap<KeyGrouping, Slot> slots = new LinkedHashMap<>();

    private boolean stepping;

    /// Runs the steps, on a thread that may wait for the disk.
    @FunctionalInterface
    public interface Steps {
        /// The future fails if the step has failed or could not be run.
        CompletableFuture<?> runAfter(Duration rest, Runnable step);
    }

    private static final class Slot {
        final KeyGrouping grouping;
        @Nullable SpaceUsage usage;
        boolean hasFinished;
        boolean scanning;
        long readNanos;
        long workNanos;
        long steppedNanos;
        long staleNanos;

        /// From `staleNanos` until this time, only a scan that is outdated is repeated.
        long expiryNanos;

        /// The scan in progress, or the last one. Belongs to the step that runs.
        @Nullable SpaceScan scan;

        Slot(KeyGrouping grouping, long now) {
            this.grouping = grouping;
            this.staleNanos = now;
        }
    }

    public SpaceScans(ReadViewSource views, Steps steps, Ticker ticker, InstantSource clock) {
        this.views = views;
        this.steps = steps;
        this.ticker = ticker;
        this.clock = clock;
    }

    /// Returns at once: the last result, or what the first scan has found so far.
    public synchronized Optional<SpaceUsage> read(KeyGrouping grouping) {
        long now = ticker.nanos();
        dropUnread(now);
        Slot slot = slots.computeIfAbsent(grouping, _ -> new Slot(grouping, now));
        slots.putLast(grouping, slot);
        if (slots.size() > TrafficMeter.MAX_GROUPINGS) {
            slots.pollFirstEntry();
        }
        slot.readNanos = now;
        if (!slot.scanning && now - slot.staleNanos >= 0) {
            slot.scanning = true;
            slot.workNanos = 0;
            slot.steppedNanos = now;
        }
        if (slot.scanning && !stepping) {
            stepping = true;
            schedule(Duration.ZERO);
        }
        return Optional.ofNullable(slot.usage);
    }

    private void schedule(Duration rest) {
        var _ =
                steps.runAfter(rest, this::step)
                        .whenComplete((_, failure) -> {
                            if (failure != null) {
                                abandon(StoreErrorException.causeOf(failure));
                            }
                        });
    }

    private void step() {
        long began = ticker.nanos();
        Slot slot = next(began);
        if (slot == null) {
            return;
        }
        int restPerWork = slot.hasFinished ? REST_PER_WORK : FIRST_REST_PER_WORK;
        try (ReadView view = views.open()) {
            SpaceScan scan = slot.scan;
            if (scan == null
                    || (scan.isDone()
                            && (began - slot.expiryNanos >= 0 || scan.isOutdatedIn(view)))) {
                scan = new SpaceScan(slot.grouping, view, SpaceScan.Limits.STANDARD);
                slot.scan = scan;
            }
            if (scan.isDone()) {
                keepResult(slot, began);
            } else {
                scan.step(view.rows());
                stepped(slot, scan, began);
            }
        }
        schedule(Duration.ofNanos(restPerWork * (ticker.nanos() - began)));
    }

    /// The scan that has waited longest; null if none is wanted any more.
    private synchronized @Nullable Slot next(long now) {
        dropUnread(now);
        Optional<Slot> next =
                slots.values().stream()
                        .filter(slot -> slot.scanning)
                        .min(Comparator.comparingLong(slot -> slot.steppedNanos - now));
        stepping = next.isPresent();
        return next.orElse(null);
    }

    private void dropUnread(long now) {
        slots.values().removeIf(slot -> now - slot.readNanos > TrafficMeter.INTEREST.toNanos());
    }

    private synchronized void stepped(Slot slot, SpaceScan scan, long began) {
        long now = ticker.nanos();
        slot.workNanos += now - began;
        slot.steppedNanos = now;
        if (scan.isDone() || !slot.hasFinished) {
            slot.usage = scan.usage(clock.instant());
        }
        if (scan.isDone()) {
            slot.hasFinished = true;
            long workNanos = slots.size() * slot.workNanos;
            slot.expiryNanos = now + USABLE_PER_WORK * workNanos;
            keepResult(slot, now + FRESH_PER_WORK * workNanos);
        }
    }

    /// A member that stops, is overloaded or gets another state fails with an error of the store. A
    /// later read begins again.
    private synchronized void abandon(Throwable cause) {
        if (!(cause instanceof StoreErrorException)) {
            LOG.warn("the scan of space usage failed", cause);
        }
        stepping = false;
        for (Slot slot : slots.values()) {
            slot.scan = null;
            keepResult(slot, ticker.nanos());
        }
    }

    /// No scan of the slot begins until [#FRESH_NANOS] after `fromNanos`.
    private synchronized void keepResult(Slot slot, long fromNanos) {
        slot.scanning = false;
        slot.staleNanos = fromNanos + FRESH_NANOS;
    }
}
