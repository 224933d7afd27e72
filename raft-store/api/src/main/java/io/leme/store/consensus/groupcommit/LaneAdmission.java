package io.leme.store.consensus.groupcommit;

import io.leme.store.base.Ticker;
import io.leme.store.fairness.FairQueue;
import io.leme.store.fairness.Flow;
import io.leme.store.fairness.Requester;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Admits the commands of one [WriteLane] to the log.
///
/// A flow with little work in progress is *light*, and is admitted at once. One that exceeds this
/// allowance is *heavy* until the end of the next period. Heavy flows take turns by cost, within
/// the [WriteBudget]. The commands of a flow keep their order.
///
/// A command costs its size or, if that is more, the time that apply took for the flow's latest
/// ones.
///
/// Guarded by the lock of [GroupCommit].
final class LaneAdmission {
    static final long FLOW_ALLOWANCE = 64 << 10;

    /// Limits what a client gains by opening many connections.
    static final long IDENTITY_ALLOWANCE = 8 * FLOW_ALLOWANCE;

    /// What a command costs beyond its bytes.
    private static final int COMMAND_COST = 128;

    private static final int QUANTUM = 16 << 10;
    private static final long UNMEASURED = -1;

    private final WriteLane lane;
    private final WriteBudget budget;
    private final Ticker ticker;
    private final RetryAlarm alarm;
    private final Consumer<Proposal> admitted;
    private final FairQueue<Proposal> held;

    /// The flows that have commands in progress or had one in the last period.
    private final Map<Flow, Account> accounts = new HashMap<>();

    private final Map<String, Long> lightCostByIdentity = new HashMap<>();
    private long heavyCost;
    private long pausedUntilNanos;

    private static final class Account {
        long heldBytes;
        long admittedCost;
        long applyNanos = UNMEASURED;
        int heavyPeriods;
        boolean usedInPeriod;
    }

    /// The cost that is charged for an admitted command until its release.
    record Charge(long cost, boolean heavy) {}

    /// @param alarm leads to a call of [#admitDue]
    LaneAdmission(
            WriteLane lane,
            WriteBudget budget,
            int capacity,
            Ticker ticker,
            RetryAlarm alarm,
            Consumer<Proposal> admitted) {
        this.lane = lane;
        this.budget = budget;
        this.ticker = ticker;
        this.alarm = alarm;
        this.admitted = admitted;
        this.held = new FairQueue<>(QUANTUM, capacity);
        this.pausedUntilNanos = ticker.nanos();
    }

    WriteLane lane() {
        return lane;
    }

    int heldCount() {
        return held.size();
    }

    /// Admits or holds a command.
    ///
    /// @param freeBytes the free space for waiting commands; a flow may queue twice that amount
    /// @return false if the command is refused, because its flow has used up its share of the queue
    boolean offer(Proposal proposal, long freeBytes) {
        Flow flow = proposal.flow();
        Account account = accountOf(proposal);
        account.usedInPeriod = true;
        long cost = cost(proposal, account);
        if (account.admittedCost + account.heldBytes + cost > FLOW_ALLOWANCE
                || lightCostByIdentity.getOrDefault(flow.identity(), 0L) + cost
                        > IDENTITY_ALLOWANCE) {
            account.heavyPeriods = 2;
        }
        if (account.heavyPeriods == 0 && account.heldBytes == 0) {
            admit(proposal, account, new Charge(cost, false));
            return true;
        }
        if (!held.hasRoom(flow) || account.heldBytes > 2 * freeBytes) {
            return false;
        }
        account.heldBytes += proposal.bytes();
        held.addLast(flow, proposal);
        return true;
    }

    /// Admits the held commands that fit the budget, or one if the budget is unused.
    void admitDue() {
        if (held.size() == 0) {
            return;
        }
        long nowNanos = ticker.nanos();
        if (pausedUntilNanos - nowNanos > 0) {
            alarm.set(nowNanos, pausedUntilNanos);
            return;
        }
        long limit = budget.bytes();
        for (Proposal next = held.peek(); next != null; next = held.peek()) {
            Account account = accountOf(next);
            long cost = cost(next, account);
            if (heavyCost > 0 && heavyCost + cost > limit) {
                return;
            }
            endHold(held.remove(), nowNanos);
            held.charge(next.flow(), cost);
            admit(next, account, new Charge(cost, true));
        }
    }

    private long cost(Proposal proposal, Account account) {
        long size = (long) proposal.bytes() + COMMAND_COST;
        if (account.applyNanos == UNMEASURED) {
            // A command on many keys may be slow. Until the flow has a measurement, such a command
            // costs the whole budget if the flow has another in progress.
            return lane == WriteLane.MANY_KEYS && account.admittedCost > 0
                    ? Math.max(size, budget.bytes())
                    : size;
        }
        return Math.max(size, account.applyNanos / WriteBudget.NANOS_PER_BYTE);
    }

    private void endHold(Proposal proposal, long nowNanos) {
        accountOf(proposal).heldBytes -= proposal.bytes();
        if (nowNanos - proposal.createdNanos() > Requester.HELD_BACK_NANOS) {
            proposal.requester().heldBack();
        }
    }

    private void admit(Proposal proposal, Account account, Charge charge) {
        proposal.charge = charge;
        count(proposal, account, charge.heavy(), charge.cost());
        admitted.accept(proposal);
    }

    private void count(Proposal proposal, Account account, boolean heavy, long cost) {
        account.admittedCost += cost;
        if (heavy) {
            heavyCost += cost;
        } else {
            lightCostByIdentity.merge(proposal.flow().identity(), cost, Long::sum);
        }
    }

    /// Updates the flow's estimated apply time, and may pause the lane after an expensive command.
    /// Has to be called before [#release].
    ///
    /// @param flightNanos the time since its entry left
    void applied(Proposal proposal, long flightNanos) {
        Charge charge = proposal.charge;
        if (charge == null) {
            return;
        }
        long cost = proposal.bytes();
        if (lane.isTimed()) {
            Account account = accountOf(proposal);
            account.applyNanos =
                    account.applyNanos == UNMEASURED
                            ? proposal.applyNanos
                            : (3 * account.applyNanos + proposal.applyNanos) / 4;
            // The pause uses the lower of the estimated and the measured cost, because either may
            // be an outlier.
            cost =
                    Math.clamp(
                            proposal.applyNanos / WriteBudget.NANOS_PER_BYTE, cost, charge.cost());
        }
        long pauseNanos = budget.pauseNanos(lane, cost, flightNanos);
        if (pauseNanos > 0 && pauseNanos > pausedUntilNanos - ticker.nanos()) {
            pausedUntilNanos = ticker.nanos() + pauseNanos;
        }
    }

    /// Stops counting an admitted command. May be repeated.
    void release(Proposal proposal) {
        Charge charge = proposal.charge;
        if (charge != null) {
            proposal.charge = null;
            count(proposal, accountOf(proposal), charge.heavy(), -charge.cost());
        }
    }

    /// Removes each flow's oldest held commands as long as they match.
    List<Proposal> removeHeld(Predicate<Proposal> matches) {
        List<Proposal> removed = held.removeWhile(matches);
        removed.forEach(proposal -> endHold(proposal, ticker.nanos()));
        return removed;
    }

    /// Reports flows that were light throughout the period, and forgets idle ones.
    void endPeriod() {
        lightCostByIdentity.values().removeIf(cost -> cost == 0);
        accounts.values()
                .removeIf(account ->
                        !account.usedInPeriod && account.admittedCost + account.heldBytes == 0);
        for (Account account : accounts.values()) {
            if (account.heavyPeriods > 0) {
                account.heavyPeriods--;
            } else if (account.usedInPeriod) {
                budget.lighterClientWrote();
            }
            account.usedInPeriod = false;
        }
    }

    private Account accountOf(Proposal proposal) {
        return accounts.computeIfAbsent(proposal.flow(), _ -> new Account());
    }
}
