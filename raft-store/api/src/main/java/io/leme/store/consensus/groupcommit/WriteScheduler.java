package io.leme.store.consensus.groupcommit;

import static io.leme.store.consensus.groupcommit.SchedulingRule.FORWARD_AT_ONCE;
import static io.leme.store.consensus.groupcommit.SchedulingRule.JOIN;
import static io.leme.store.consensus.groupcommit.SchedulingRule.OVERLAP_LARGE;
import static io.leme.store.consensus.groupcommit.SchedulingRule.PIPELINE;
import static io.leme.store.consensus.groupcommit.SchedulingRule.SMALL_APART;
import static io.leme.store.consensus.groupcommit.SchedulingRule.TURNS;

import io.leme.store.base.DelayedExecutor;
import io.leme.store.base.Ticker;
import io.leme.store.fairness.Requester;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// Decides when writes leave, and which leave together, by the [SchedulingRule]s. Each member has
/// one for its commands, and the leader another for the envelopes of all members.
///
/// A client's write may first be *held* in its [LaneQueue]. *Ready* writes leave in order, in
/// batches. The *flight* of a batch is the time until its outcome, and its *service time* is the
/// flight without the network's round trip. docs/internals/write-scheduler.md has a picture.
///
/// Guarded by the owner's lock.
final class WriteScheduler<W extends Write<?>> {
    /// What a command costs beyond its bytes.
    static final int COMMAND_BYTES = 128;

    /// The largest write of the lane for small ones, and the quantum of a turn.
    static final int SMALL_BYTES = 8 << 10;

    /// A connection with no more than this in progress in a lane is never held.
    static final int LIGHT_BYTES = 64 << 10;

    /// A write of this size has a lane of its own, and a batch of this size is large.
    static final int LARGE_BYTES = 128 << 10;

    /// The work that the heavy connections of a lane may have in progress, if disks and the network
    /// take no time.
    static final int BUDGET_BYTES = 256 << 10;

    /// Limits what one identity gains by opening many light connections.
    static final int LIGHT_IDENTITY_BYTES = 512 << 10;

    /// A third or later batch leaves only while fewer bytes than this are in flight.
    private static final int MAX_FLIGHT_BYTES = 4 << 20;

    /// Converts between time and bytes: about what a member spends on each byte of a large value.
    static final int NANOS_PER_BYTE = 16;

    /// A slower sync does not raise the budget further, so that a stalled disk can't lift it.
    private static final long MAX_SYNC_NANOS = 50_000_000;

    /// The batches that [SchedulingRule#SMALL_APART] may add to those in flight.
    private static final int SMALL_BEHIND_LARGE = 3;

    /// From this number of commands, waiting or in flight, callers count as many.
    static final int MANY_COMMANDS = 48;

    /// They go on counting as many for this long, because answered callers are briefly absent.
    private static final long MANY_CALLERS_NANOS = 100_000_000;

    /// The most batches that [SchedulingRule#PIPELINE] keeps in flight.
    private static final int MAX_WINDOW = 16;

    /// The weight of the latest flight or sync in its average.
    private static final double WEIGHT = 0.125;

    private final Environment environment;
    private final Ticker ticker;
    private final int maxBatchCommands;
    private final int maxBatchBytes;
    private final RetryAlarm alarm;
    private final List<LaneQueue<W>> lanes;
    private final ArrayDeque<W> ready = new ArrayDeque<>();
    private long readyBytes;
    private int readyCommands;
    private long heldBytes;

    private int flightBatches;
    private long flightBytes;
    private int flightCommands;
    private long lastLeftNanos;
    private double flightNanos;
    private volatile double syncNanos;
    private long manyCallersUntilNanos;

    /// @param roundTripNanos the time that a batch spends in the network
    record Environment(
            Set<SchedulingRule> rules,
            Ticker ticker,
            LongSupplier roundTripNanos,
            DelayedExecutor timer) {}

    record Batch<W>(List<W> writes, long bytes, int commands, long leftNanos) {}

    /// @param capacity the number of writes that a lane may hold
    /// @param retry calls [#poll] again, when a wait may be over; it runs without the owner's lock
    WriteScheduler(
            Environment environment,
            int capacity,
            int maxBatchCommands,
            int maxBatchBytes,
            Runnable retry) {
        this.environment = environment;
        this.ticker = environment.ticker();
        this.manyCallersUntilNanos = ticker.nanos();
        this.maxBatchCommands = maxBatchCommands;
        this.maxBatchBytes = maxBatchBytes;
        this.alarm = new RetryAlarm(environment.timer(), retry);
        this.lanes =
                Arrays.stream(WriteLane.values())
                        .map(lane -> new LaneQueue<W>(lane, capacity, ticker, this::admit))
                        .toList();
    }

    /// Queues a write. The member's own are never held.
    ///
    /// @param freeBytes as in [LaneQueue#offer]
    /// @return false if the write's connection has used up its share of the queue
    boolean offer(W write, long freeBytes) {
        if (write.requester.equals(Requester.MEMBER) || !uses(TURNS)) {
            admit(write);
        } else if (!laneOf(write).offer(write, freeBytes, this::budgetBytes)) {
            return false;
        }
        heldBytes += write.bytes;
        return true;
    }

    private void admit(W write) {
        ready.add(write);
        readyBytes += write.bytes;
        readyCommands += write.commands;
        heldBytes -= write.bytes;
        if (flightCommands + readyCommands >= MANY_COMMANDS) {
            manyCallersUntilNanos = ticker.nanos() + MANY_CALLERS_NANOS;
        }
    }

    /// Removes the writes of the next batch, if one is due. Otherwise a batch completes later, or
    /// `retry` runs. The caller passes those that do leave to [#begin].
    List<W> poll() {
        if (heldBytes > 0) {
            long budget = budgetBytes();
            lanes.forEach(lane -> lane.admitDue(budget));
        }
        if (ready.isEmpty() || !isDue()) {
            return List.of();
        }

        List<W> batch = new ArrayList<>(Math.min(ready.size(), maxBatchCommands));
        long bytes = 0;
        do {
            W next = removeFirst();
            batch.add(next);
            bytes += next.bytes;
        } while (!ready.isEmpty()
                && batch.size() < maxBatchCommands
                && bytes + ready.getFirst().bytes <= maxBatchBytes
                && !(bytes <= SMALL_BYTES && isLargeNext()));
        return batch;
    }

    private boolean isLargeNext() {
        return readyBytes >= LARGE_BYTES
                && ready.getFirst().bytes > SMALL_BYTES
                && uses(SMALL_APART);
    }

    private boolean isDue() {
        if (flightBatches == 0) {
            return true;
        }
        if (flightBatches >= 2 && flightBytes >= MAX_FLIGHT_BYTES) {
            return false;
        }
        if (!uses(JOIN) || (uses(FORWARD_AT_ONCE) && !hasManyCallers())) {
            return true;
        }

        int window = window();
        if (uses(SMALL_APART) && readyBytes <= SMALL_BYTES && flightBytes >= LARGE_BYTES) {
            return flightBatches < window + SMALL_BEHIND_LARGE;
        }
        long meanBytes = flightBytes / flightBatches;
        boolean waitsForSmall = uses(SMALL_APART) && meanBytes <= SMALL_BYTES;
        if (uses(OVERLAP_LARGE)
                && readyBytes >= Math.max(LARGE_BYTES, meanBytes)
                && !waitsForSmall) {
            return flightBatches <= window;
        }
        return flightBatches < window && hasPassed(lastLeftNanos + (long) (flightNanos / window));
    }

    private boolean hasManyCallers() {
        return flightCommands + readyCommands >= MANY_COMMANDS
                || manyCallersUntilNanos - ticker.nanos() > 0;
    }

    /// The number of batches that may be in flight, evenly spaced: one, and one more for each
    /// service time in a round trip.
    private int window() {
        long roundTripNanos = uses(PIPELINE) ? environment.roundTripNanos().getAsLong() : 0;
        return 1 + (int) Math.min(roundTripNanos / serviceNanos(), MAX_WINDOW - 1);
    }

    private double serviceNanos() {
        return Math.max(1, flightNanos - environment.roundTripNanos().getAsLong());
    }

    /// Sets the alarm for that time if it is still to come.
    private boolean hasPassed(long dueNanos) {
        long nowNanos = ticker.nanos();
        if (dueNanos - nowNanos <= 0) {
            return true;
        }
        alarm.set(nowNanos, dueNanos);
        return false;
    }

    /// Slow disks and distant members need more work in progress to stay busy. The budget does not
    /// use the flights of batches, because a flood lengthens them and would raise its own budget.
    private long budgetBytes() {
        double waitNanos = syncNanos + environment.roundTripNanos().getAsLong();
        return BUDGET_BYTES + (long) (waitNanos / NANOS_PER_BYTE);
    }

    /// Counts a batch as in flight until it is passed to [#completed].
    ///
    /// @param leftNanos when its writes left for the first time
    Batch<W> begin(List<W> writes, long leftNanos) {
        long bytes = 0;
        int commands = 0;
        for (W write : writes) {
            bytes += write.bytes;
            commands += write.commands;
        }
        flightBatches++;
        flightBytes += bytes;
        flightCommands += commands;
        lastLeftNanos = ticker.nanos();
        return new Batch<>(writes, bytes, commands, leftNanos);
    }

    /// Called once for each batch, when its outcome is known or no longer awaited.
    void completed(Batch<W> batch) {
        flightNanos = average(flightNanos, (double) (ticker.nanos() - batch.leftNanos()));
        flightBatches--;
        flightBytes -= batch.bytes();
        flightCommands -= batch.commands();
    }

    /// Limits the effect of an outlier, such as a flight of seconds during an election.
    private static double average(double average, double nanos) {
        return average == 0 ? nanos : average + WEIGHT * (Math.min(nanos, 4 * average) - average);
    }

    /// Updates the estimated fsync time, on the log's thread and without the lock. One fast fsync
    /// resets the estimate, because it shows that the load was slowing the others, not the disk.
    void synced(long nanos) {
        double latest = (double) Math.min(nanos, MAX_SYNC_NANOS);
        syncNanos = Math.min(latest, average(syncNanos, latest));
    }

    /// As [LaneQueue#applied].
    void applied(W write) {
        laneOf(write).applied(write);
    }

    /// As [LaneQueue#release].
    void release(W write) {
        laneOf(write).release(write);
    }

    /// As [LaneQueue#forgetIdleFlows].
    void forgetIdleFlows() {
        lanes.forEach(LaneQueue::forgetIdleFlows);
    }

    /// Removes each connection's oldest held writes as long as they match.
    List<W> removeHeld(Predicate<W> matches) {
        List<W> removed = new ArrayList<>();
        lanes.forEach(lane -> removed.addAll(lane.removeHeld(matches)));
        removed.forEach(write -> heldBytes -= write.bytes);
        return removed;
    }

    /// Removes and releases the oldest ready writes as long as they match.
    List<W> removeReady(Predicate<W> matches) {
        List<W> removed = new ArrayList<>();
        while (!ready.isEmpty() && matches.test(ready.getFirst())) {
            removed.add(removeFirst());
        }
        removed.forEach(this::release);
        return removed;
    }

    private W removeFirst() {
        W removed = ready.remove();
        readyBytes -= removed.bytes;
        readyCommands -= removed.commands;
        return removed;
    }

    int readyCount() {
        return ready.size();
    }

    int heldCount() {
        return lanes.stream().mapToInt(LaneQueue::heldCount).sum();
    }

    /// The size of the writes that are held or ready.
    long queuedBytes() {
        return heldBytes + readyBytes;
    }

    @SuppressWarnings("EnumOrdinal") // The list is made from the values, in their order.
    private LaneQueue<W> laneOf(W write) {
        return lanes.get(write.lane.ordinal());
    }

    private boolean uses(SchedulingRule rule) {
        return environment.rules().contains(rule);
    }
}
