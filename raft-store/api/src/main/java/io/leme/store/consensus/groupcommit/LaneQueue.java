package io.leme.store.consensus.groupcommit;

import static io.leme.store.consensus.groupcommit.WriteScheduler.COMMAND_BYTES;
import static io.leme.store.consensus.groupcommit.WriteScheduler.LIGHT_BYTES;
import static io.leme.store.consensus.groupcommit.WriteScheduler.LIGHT_IDENTITY_BYTES;
import static io.leme.store.consensus.groupcommit.WriteScheduler.NANOS_PER_BYTE;
import static io.leme.store.consensus.groupcommit.WriteScheduler.SMALL_BYTES;

import io.leme.store.base.Ticker;
import io.leme.store.fairness.FairQueue;
import io.leme.store.fairness.Flow;
import io.leme.store.fairness.Requester;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// The writes of one [WriteLane] that [WriteScheduler] holds for [SchedulingRule#TURNS].
///
/// A write is *light*, and admitted at once, if its flow has little work in progress and none held.
/// The others are *heavy*: their flows take turns by cost, within the budget. The writes of a flow
/// keep their order.
///
/// A write costs its size or, if that is more, the time that apply took for the flow's latest ones.
/// Costs are in bytes. Guarded by the lock of the scheduler's owner.
final class LaneQueue<W extends Write<?>> {
    private final WriteLane lane;
    private final Ticker ticker;
    private final Consumer<W> admitted;
    private final FairQueue<W> held;

    /// The flows that have writes in progress or had one lately.
    private final Map<Flow, Account> accounts = new HashMap<>();

    private final Map<String, Long> lightCostByIdentity = new HashMap<>();
    private long heavyCost;

    private static final class Account {
        long heldBytes;
        long admittedCost;

        /// Negative until it is measured.
        long applyNanos = -1;

        boolean usedLately;
    }

    /// The cost that is charged for an admitted write until its release.
    record Charge(long cost, boolean heavy) {}

    LaneQueue(WriteLane lane, int capacity, Ticker ticker, Consumer<W> admitted) {
        this.lane = lane;
        this.ticker = ticker;
        this.admitted = admitted;
        this.held = new FairQueue<>(SMALL_BYTES, capacity);
    }

    int heldCount() {
        return held.size();
    }

    /// Admits or holds a write.
    ///
    /// @param freeBytes the free space for waiting writes; a flow may queue twice that amount
    /// @return false if the write is refused, because its flow has used up its share of the queue
    boolean offer(W write, long freeBytes, LongSupplier budget) {
        Flow flow = write.requester.flow();
        Account account = accountOf(write);
        account.usedLately = true;

        long cost = cost(write, account, budget);
        if (account.heldBytes == 0
                && account.admittedCost + cost <= LIGHT_BYTES
                && lightCostByIdentity.getOrDefault(flow.identity(), 0L) + cost
                        <= LIGHT_IDENTITY_BYTES) {
            admit(write, account, new Charge(cost, false));
            return true;
        }

        if (!held.hasRoom(flow) || account.heldBytes > 2 * freeBytes) {
            return false;
        }
        account.heldBytes += write.bytes;
        held.addLast(flow, write);
        return true;
    }

    /// Admits the held writes that fit the budget, or one if the budget is unused.
    void admitDue(long budget) {
        for (W next = held.peek(); next != null; next = held.peek()) {
            Account account = accountOf(next);
            long cost = cost(next, account, () -> budget);
            if (heavyCost > 0 && heavyCost + cost > budget) {
                return;
            }
            endHold(held.remove());
            held.charge(next.requester.flow(), cost);
            admit(next, account, new Charge(cost, true));
        }
    }

    private long cost(W write, Account account, LongSupplier budget) {
        long size = (long) write.bytes + COMMAND_BYTES;
        if (account.applyNanos >= 0) {
            return Math.max(size, account.applyNanos / NANOS_PER_BYTE);
        }
        // A command on many keys may be slow. Until the flow has a measurement, such a command
        // costs the whole budget if the flow has another in progress.
        return lane == WriteLane.MANY_KEYS && account.admittedCost > 0
                ? Math.max(size, budget.getAsLong())
                : size;
    }

    private void endHold(W write) {
        accountOf(write).heldBytes -= write.bytes;
        if (ticker.nanos() - write.createdNanos > Requester.HELD_BACK_NANOS) {
            write.requester.heldBack();
        }
    }

    private void admit(W write, Account account, Charge charge) {
        write.charge = charge;
        count(write, account, charge.heavy(), charge.cost());
        admitted.accept(write);
    }

    private void count(W write, Account account, boolean heavy, long cost) {
        account.admittedCost += cost;
        if (heavy) {
            heavyCost += cost;
        } else {
            lightCostByIdentity.merge(write.requester.flow().identity(), cost, Long::sum);
        }
    }

    /// Updates the flow's estimated apply time. Has to be called before [#release].
    void applied(W write) {
        if (write.charge != null && lane.isTimed()) {
            Account account = accountOf(write);
            account.applyNanos =
                    account.applyNanos < 0
                            ? write.applyNanos
                            : (3 * account.applyNanos + write.applyNanos) / 4;
        }
    }

    /// Stops counting an admitted write that is applied or no longer awaited. May be repeated.
    void release(W write) {
        Charge charge = write.charge;
        if (charge != null) {
            write.charge = null;
            count(write, accountOf(write), charge.heavy(), -charge.cost());
        }
    }

    /// Removes each flow's oldest held writes as long as they match.
    List<W> removeHeld(Predicate<W> matches) {
        List<W> removed = held.removeWhile(matches);
        removed.forEach(this::endHold);
        return removed;
    }

    /// Forgets the flows that have not written since the last call.
    void forgetIdleFlows() {
        lightCostByIdentity.values().removeIf(cost -> cost == 0);
        accounts.values()
                .removeIf(account ->
                        !account.usedLately && account.admittedCost + account.heldBytes == 0);
        accounts.values().forEach(account -> account.usedLately = false);
    }

    private Account accountOf(W write) {
        return accounts.computeIfAbsent(write.requester.flow(), _ -> new Account());
    }
}
