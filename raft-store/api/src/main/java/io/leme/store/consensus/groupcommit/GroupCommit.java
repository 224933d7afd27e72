package io.leme.store.consensus.groupcommit;

import io.leme.store.base.DelayedExecutor;
import io.leme.store.base.Ticker;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Envelope;
import io.leme.store.command.FollowChange;
import io.leme.store.command.Result;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.AuthoredProposer;
import io.leme.store.consensus.EntryLog;
import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.consensus.LeaderView;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.fairness.Requester;
import io.leme.store.telemetry.CallStages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Puts many commands into one log entry (group commit).
///
/// [WriteScheduler] decides when commands leave. A write whose call has ended by then does not
/// leave.
///
/// An entry that is certainly not in the log is sent again, under a new sequence number, until its
/// commands time out. One whose outcome is unknown is never sent again: its commands are answered
/// when this member applies it, or fail when a new leader has not taken it over, or time out.
///
/// Threads: [#propose] is called on event loops, outcomes arrive on the log's threads, [#applying]
/// and [#applied] on the apply thread. One lock guards the queue and the entries in flight. It is
/// not held while an entry is encoded or submitted, or a caller answered. Callers are answered on
/// [CompletionExecutors].
public final class GroupCommit implements AuthoredProposer, LeaderView.Listener, AutoCloseable {
    public static final Duration TIMEOUT_CHECK = Duration.ofMillis(100);

    private static final Duration RESUBMIT_DELAY = Duration.ofMillis(20);

    /// A connection is forgotten, with its apply time, after one or two such periods without a
    /// write.
    private static final Duration IDLE_FLOW = Duration.ofMillis(500);

    /// With room for the longest author, so that the size limit is the same for all callers.
    private static final int ENVELOPE_OVERHEAD = 64 + CommandAuthor.MAX_BYTES;

    private final long self;
    private final EntryLog log;
    private final GroupCommitLimits limits;
    private final LeaderHistory leaders;
    private final Ticker ticker;
    private final LongSupplier timeMillis;
    private final CompletionExecutors completions;
    private final DelayedExecutor timer;
    private final LongAdder failed = new LongAdder();

    private final ReentrantLock lock = new ReentrantLock();
    private final WriteScheduler<Proposal> scheduler;
    private final PendingProposals pending;
    private boolean closed;
    private long lastAppliedNanos;
    private long forgottenNanos;

    /// Used by the apply thread alone.
    private long applyingNanos = CallStages.NEVER;

    /// @param firstSequence a random number: a later start of this member must not use it again
    public GroupCommit(
            long self,
            long firstSequence,
            EntryLog log,
            GroupCommitLimits limits,
            LeaderHistory leaders,
            GroupCommitEnvironment environment) {
        this.self = self;
        this.log = log;
        this.limits = limits;
        this.leaders = leaders;
        this.ticker = environment.ticker();
        this.timeMillis = environment.timeMillis();
        this.completions = environment.completions();
        this.timer = DelayedExecutor.on(environment.timers());
        this.lastAppliedNanos = ticker.nanos();
        this.forgottenNanos = lastAppliedNanos;
        this.scheduler =
                new WriteScheduler<>(
                        new WriteScheduler.Environment(
                                environment.rules(), ticker, log::roundTripNanos, timer),
                        limits.maxQueuedCommands(),
                        limits.maxBatchCommands(),
                        limits.maxBatchBytes(),
                        this::sendDue);
        this.pending = new PendingProposals(firstSequence, scheduler, limits);
    }

    @Override
    public CompletableFuture<Result> propose(
            Command command, CommandAuthor author, Requester requester) {
        int bytes = EnvelopeCodec.encodedSize(command);
        // A standby has to take whatever its source has accepted.
        if (bytes > log.maxEntryBytes() - ENVELOPE_OVERHEAD
                || (bytes > limits.maxRequestBytes() && !(command instanceof FollowChange))) {
            return StoreError.REQUEST_TOO_LARGE.failedFuture();
        }

        Proposal proposal =
                new Proposal(
                        command,
                        author,
                        requester,
                        bytes + author.encoded().length(),
                        completions.executorFor(command),
                        ticker.nanos(),
                        lock);
        lock.lock();
        try {
            if (closed) {
                return StoreError.STOPPED.failedFuture();
            }
            if (!pending.offer(proposal)) {
                return StoreError.TOO_MANY_REQUESTS.failedFuture();
            }
        } finally {
            lock.unlock();
        }
        // Otherwise the first of the commands that have arrived together would leave alone.
        completions.afterReads(this::sendDue);
        return proposal;
    }

    /// When a new leader is known, entries sent to the old one release their in-flight slots,
    /// because it may never reply. Late outcomes are still reported to the callers.
    @Override
    public void leaderChanged(OptionalLong leader) {
        if (leader.isEmpty()) {
            return;
        }
        List<InFlightEntry> uncertain;
        lock.lock();
        try {
            pending.entries().stream().filter(entry -> entry.submitted).forEach(pending::release);
            uncertain = pending.entries().stream().filter(entry -> entry.uncertain).toList();
        } finally {
            lock.unlock();
        }
        completions.execute(this::sendDue);
        if (!uncertain.isEmpty()) {
            completions.execute(() -> {
                var _ = log.caughtUp().thenRun(() -> uncertain.forEach(this::abandon));
            });
        }
    }

    /// Fails an entry that was not among those that the new leader has taken over.
    private void abandon(InFlightEntry entry) {
        lock.lock();
        try {
            if (pending.remove(entry.sequence) == null) {
                return;
            }
        } finally {
            lock.unlock();
        }
        entry.proposals.forEach(proposal -> fail(proposal, StoreError.TIMEOUT_LEADER_FAILED));
    }

    /// Called on the apply thread before an entry of any member is applied.
    public void applying() {
        applyingNanos = ticker.nanos();
    }

    /// Called on the apply thread before the commands of an envelope are executed.
    ///
    /// @return takes the index of each command after its execution
    public IntConsumer executing(Envelope envelope) {
        if (envelope.origin() != self) {
            return _ -> {};
        }

        lock.lock();
        try {
            InFlightEntry entry = pending.get(envelope.sequence());
            return entry == null ? _ -> {} : entry.timer(ticker);
        } finally {
            lock.unlock();
        }
    }

    /// As [WriteScheduler#synced].
    public void synced(long nanos) {
        scheduler.synced(nanos);
    }

    /// Called on the apply thread when an entry was applied, with one result for each command.
    /// Answers the callers if the entry is this member's.
    public void applied(Envelope envelope, List<Result> results) {
        if (envelope.origin() != self) {
            return;
        }

        InFlightEntry entry;
        BitSet repeated;
        lock.lock();
        try {
            entry = pending.get(envelope.sequence());
            if (entry == null) {
                return;
            }
            entry.applyingNanos = applyingNanos;
            entry.appliedNanos = ticker.nanos();
            lastAppliedNanos = entry.appliedNanos;
            entry.proposals.forEach(scheduler::applied);
            var _ = pending.remove(entry.sequence);
            repeated = pending.repeatRefused(entry.proposals, results);
        } finally {
            lock.unlock();
        }
        List<Executor> executors = new ArrayList<>(results.size());
        for (Proposal proposal : entry.proposals) {
            executors.add(proposal.executor());
        }
        completions.runOnEach(
                executors,
                executor -> {
                    try {
                        sendDue();
                    } finally {
                        for (int i = 0; i < results.size(); i++) {
                            if (executors.get(i).equals(executor) && !repeated.get(i)) {
                                entry.proposals.get(i).answer(results.get(i));
                            }
                        }
                    }
                });
    }

    /// Number of commands without a result.
    public int pending() {
        lock.lock();
        try {
            return pending.size();
        } finally {
            lock.unlock();
        }
    }

    /// Number of commands, since the start, whose callers got no result.
    public long failed() {
        return failed.sum();
    }

    @Override
    public void close() {
        List<Proposal> unanswered;
        lock.lock();
        try {
            closed = true;
            unanswered = pending.removeAll();
        } finally {
            lock.unlock();
        }
        unanswered.forEach(proposal -> fail(proposal, StoreError.STOPPED));
    }

    /// Submits entries as long as some are due.
    private void sendDue() {
        InFlightEntry entry = nextEntry();
        while (entry != null) {
            submit(entry);
            entry = nextEntry();
        }
    }

    private @Nullable InFlightEntry nextEntry() {
        lock.lock();
        try {
            return closed ? null : pending.beginNext(ticker);
        } finally {
            lock.unlock();
        }
    }

    private void submit(InFlightEntry entry) {
        byte[] encoded = EnvelopeCodec.encode(entry.envelope(self, timeMillis.getAsLong()));
        var _ =
                log.submit(encoded)
                        .whenComplete((outcome, failure) -> {
                            if (failure != null) {
                                returned(entry, false);
                            } else {
                                submitted(entry, outcome);
                            }
                        });
    }

    private void submitted(InFlightEntry entry, Outcome outcome) {
        switch (outcome) {
            case Outcome.Committed committed -> returned(entry, true);
            case Outcome.NotAppended notAppended -> resubmitLater(entry);
            case Outcome.Unknown unknown -> returned(entry, false);
        }
    }

    private void returned(InFlightEntry entry, boolean committed) {
        lock.lock();
        try {
            entry.uncertain = !committed;
            if (committed) {
                pending.releaseSlot(entry);
            } else {
                pending.release(entry);
            }
        } finally {
            lock.unlock();
        }
        sendDue();
    }

    /// The entry keeps its slot meanwhile, so that no others are sent in vain while there is no
    /// leader.
    private void resubmitLater(InFlightEntry entry) {
        lock.lock();
        try {
            entry.submitted = false;
        } finally {
            lock.unlock();
        }
        timer.after(RESUBMIT_DELAY, () -> resubmit(entry));
    }

    private void resubmit(InFlightEntry old) {
        List<Proposal> expired = new ArrayList<>();
        InFlightEntry next = null;
        lock.lock();
        try {
            if (!pending.withdraw(old)) {
                return;
            }
            List<Proposal> alive = new ArrayList<>();
            long now = ticker.nanos();
            pending.withoutAbandoned(old.proposals)
                    .forEach(
                            proposal -> (isExpired(proposal, now) ? expired : alive).add(proposal));
            expired.forEach(scheduler::release);
            if (!alive.isEmpty()) {
                next = pending.begin(alive, old.leftNanos);
            }
        } finally {
            lock.unlock();
        }
        expired.forEach(proposal -> fail(proposal, StoreError.NO_LEADER));
        if (next == null) {
            sendDue();
        } else {
            submit(next);
        }
    }

    /// Fails commands whose time is up. Has to be called every [#TIMEOUT_CHECK].
    public void expire() {
        List<Runnable> failures = new ArrayList<>();
        long now = ticker.nanos();
        lock.lock();
        try {
            if (now - forgottenNanos >= IDLE_FLOW.toNanos()) {
                forgottenNanos = now;
                scheduler.forgetIdleFlows();
            }
            pending.takeAbandoned()
                    .forEach(each -> failures.add(() -> fail(each, StoreError.TIMEOUT)));
            // A command that left with no time to spare would end with an unknown outcome.
            long longestHoldNanos = limits.timeout().toNanos() / 8 * 7;
            StoreError refusal =
                    now - lastAppliedNanos < longestHoldNanos / 2
                            ? StoreError.TOO_MANY_REQUESTS
                            : StoreError.NO_LEADER;
            for (Proposal late :
                    scheduler.removeHeld(held -> now - held.createdNanos >= longestHoldNanos)) {
                failures.add(() -> fail(late, refusal));
            }
            for (Proposal late : scheduler.removeReady(ready -> isExpired(ready, now))) {
                failures.add(() -> fail(late, StoreError.NO_LEADER));
            }
            pending.entries().removeIf(entry -> entry.submitted && expire(entry, now, failures));
        } finally {
            lock.unlock();
        }
        failures.forEach(Runnable::run);
        sendDue();
    }

    /// @return whether all commands of the entry have expired
    private boolean expire(InFlightEntry entry, long now, List<Runnable> failures) {
        boolean allExpired = true;
        for (Proposal proposal : entry.proposals) {
            if (!isExpired(proposal, now)) {
                allExpired = false;
            } else if (!proposal.isDone()) {
                StoreError cause = leaders.causeOfTimeout(proposal.createdNanos, entry.uncertain);
                failures.add(() -> fail(proposal, cause));
            }
        }
        if (allExpired) {
            pending.release(entry);
        }
        return allExpired;
    }

    private boolean isExpired(Proposal proposal, long now) {
        return now - proposal.createdNanos >= limits.timeout().toNanos();
    }

    private void fail(Proposal proposal, StoreError error) {
        if (proposal.completeExceptionally(new StoreErrorException(error))) {
            failed.increment();
        }
    }
}
