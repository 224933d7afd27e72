package io.leme.store.consensus.groupcommit;

import io.leme.store.base.AlignedTimer;
import io.leme.store.base.Ticker;
import io.leme.store.command.Author;
import io.leme.store.command.Command;
import io.leme.store.command.Envelope;
import io.leme.store.command.FollowChange;
import io.leme.store.command.Result;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.AuthoredProposer;
import io.leme.store.consensus.EntryLog;
import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.consensus.Leadership;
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
/// A command leaves at once when no entry is in flight. Otherwise it waits with others until
/// [EntryPacing] lets the next entry leave, so batches grow with the load. A write whose call has
/// ended by then does not leave.
///
/// An entry that is certainly not in the log is sent again, under a new sequence number, until its
/// commands time out. One whose outcome is unknown is never sent again: its commands are answered
/// when this member applies it, or fail when a new leader has not taken it over, or time out.
///
/// Threads: [#propose] is called on event loops, outcomes arrive on the log's threads, [#applying]
/// and [#applied] on the apply thread. One lock guards the queue and the entries in flight. It is
/// not held while an entry is encoded or submitted, or a caller answered. Callers are answered on
/// [CompletionExecutors].
public final class GroupCommit implements AuthoredProposer, Leadership.Listener, AutoCloseable {
    private static final Duration RESUBMIT_DELAY = Duration.ofMillis(20);
    private static final Duration TIMEOUT_CHECK = Duration.ofMillis(100);

    /// With room for the longest author, so that the size limit is the same for all callers.
    private static final int ENVELOPE_OVERHEAD = 64 + Author.MAX_BYTES;

    private final long self;
    private final EntryLog log;
    private final GroupCommitLimits limits;
    private final LeaderHistory leaders;
    private final Ticker ticker;
    private final LongSupplier timeMillis;
    private final CompletionExecutors completions;
    private final BatchDelay.Alarm alarm;
    private final LongAdder failed = new LongAdder();

    private final ReentrantLock lock = new ReentrantLock();
    private final WriteBudget budget;
    private final ProposalQueue queue;
    private final InFlightEntries inFlight;
    private final WatchBackpressure watchers;
    private final LeaderBatching leaderBatching;
    private boolean closed;
    private long lastAppliedNanos;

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
        this.alarm = BatchDelay.Alarm.on(environment.timers());
        this.lastAppliedNanos = ticker.nanos();
        this.budget = new WriteBudget(ticker, environment.load(), log::roundTripNanos);
        this.queue =
                new ProposalQueue(limits, budget, ticker, new RetryAlarm(alarm, this::sendDue));
        this.watchers =
                new WatchBackpressure(
                        ticker,
                        environment.load(),
                        environment.watcherReads(),
                        alarm,
                        this::sendDue);
        this.leaderBatching = new LeaderBatching(ticker);
        this.inFlight =
                new InFlightEntries(
                        firstSequence,
                        queue,
                        new EntryPacing(
                                        limits.largeBatchBytes(),
                                        ticker,
                                        environment.load(),
                                        log::roundTripNanos,
                                        alarm,
                                        this::sendDue)
                                .forEnvelopes(),
                        watchers,
                        leaderBatching);
        AlignedTimer.repeat(environment.timers(), ticker, TIMEOUT_CHECK, this::expire);
    }

    @Override
    public CompletableFuture<Result> propose(Command command, Author author, Requester requester) {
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
            if (!queue.offer(proposal)) {
                return StoreError.TOO_MANY_REQUESTS.failedFuture();
            }
        } finally {
            lock.unlock();
        }
        ProposalGroup.send(this);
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
            inFlight.entries().stream().filter(entry -> entry.submitted).forEach(inFlight::release);
            uncertain = inFlight.entries().stream().filter(entry -> entry.uncertain).toList();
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
            if (inFlight.remove(entry.sequence) == null) {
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
        if (isLargeWrite(envelope)) {
            inFlight.noteLargeWrite();
        }
        boolean lighter = queue.hasLighterCommand(envelope);
        if (!lighter && envelope.origin() != self) {
            return _ -> {};
        }
        lock.lock();
        try {
            if (lighter) {
                budget.lighterClientWrote();
            }
            InFlightEntry entry =
                    envelope.origin() == self ? inFlight.get(envelope.sequence()) : null;
            return entry == null ? _ -> {} : entry.timer(ticker);
        } finally {
            lock.unlock();
        }
    }

    /// A large write has an envelope of its own ([Proposal#leavesAlone]).
    private static boolean isLargeWrite(Envelope envelope) {
        List<Command> commands = envelope.commands();
        return commands.size() == 1 && WriteLane.of(commands.getFirst()) == WriteLane.LARGE;
    }

    /// As [WriteBudget#synced].
    public void synced(long nanos) {
        budget.synced(nanos);
    }

    /// As [WatchBackpressure#delivering].
    public void delivering(int receivers) {
        watchers.delivering(receivers);
        if (receivers >= WatchBackpressure.MANY_WATCHERS) {
            inFlight.preferFewEntries();
            if (log.preferFewEntries()) {
                leaderBatching.reachedManyWatchers();
            }
        }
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
            entry = inFlight.get(envelope.sequence());
            if (entry == null) {
                return;
            }
            entry.applyingNanos = applyingNanos;
            entry.appliedNanos = ticker.nanos();
            lastAppliedNanos = entry.appliedNanos;
            queue.applied(entry);
            var _ = inFlight.remove(entry.sequence);
            repeated = queue.repeatRefused(entry.proposals, results);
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
            int pending = queue.size() + queue.heldCount();
            for (InFlightEntry entry : inFlight.entries()) {
                pending += entry.proposals.size();
            }
            return pending;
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
        List<Proposal> pending;
        lock.lock();
        try {
            closed = true;
            pending = queue.removeAll();
            inFlight.entries().forEach(entry -> pending.addAll(entry.proposals));
            inFlight.clear();
        } finally {
            lock.unlock();
        }
        pending.forEach(proposal -> fail(proposal, StoreError.STOPPED));
    }

    /// Called at the end of a [ProposalGroup].
    void sendGroup() {
        lock.lock();
        try {
            inFlight.clientBatched();
        } finally {
            lock.unlock();
        }
        sendDue();
    }

    /// Submits entries as long as some are due.
    void sendDue() {
        InFlightEntry entry = nextEntry();
        while (entry != null) {
            submit(entry);
            entry = nextEntry();
        }
    }

    private @Nullable InFlightEntry nextEntry() {
        lock.lock();
        try {
            return closed ? null : inFlight.beginNext(ticker);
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
                inFlight.releaseSlot(entry);
            } else {
                inFlight.release(entry);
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
        alarm.after(RESUBMIT_DELAY, () -> resubmit(entry));
    }

    private void resubmit(InFlightEntry old) {
        List<Proposal> expired = new ArrayList<>();
        InFlightEntry next = null;
        lock.lock();
        try {
            if (!inFlight.withdraw(old)) {
                return;
            }
            List<Proposal> alive = new ArrayList<>();
            long now = ticker.nanos();
            queue.withoutAbandoned(old.proposals)
                    .forEach(
                            proposal -> (isExpired(proposal, now) ? expired : alive).add(proposal));
            expired.forEach(queue::release);
            if (!alive.isEmpty()) {
                next = inFlight.begin(alive, old.leftNanos);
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

    /// Fails commands whose time is up.
    void expire() {
        List<Runnable> failures = new ArrayList<>();
        long now = ticker.nanos();
        lock.lock();
        try {
            queue.tick();
            queue.takeAbandoned()
                    .forEach(each -> failures.add(() -> fail(each, StoreError.TIMEOUT)));
            // A command that left with no time to spare would end with an unknown outcome.
            long longestHoldNanos = limits.timeout().toNanos() / 8 * 7;
            StoreError refusal =
                    now - lastAppliedNanos < longestHoldNanos / 2
                            ? StoreError.TOO_MANY_REQUESTS
                            : StoreError.NO_LEADER;
            for (Proposal late :
                    queue.removeHeld(held -> now - held.createdNanos() >= longestHoldNanos)) {
                failures.add(() -> fail(late, refusal));
            }
            Proposal head = queue.peek();
            while (head != null && isExpired(head, now)) {
                Proposal late = queue.remove();
                queue.release(late);
                failures.add(() -> fail(late, StoreError.NO_LEADER));
                head = queue.peek();
            }
            inFlight.entries().removeIf(entry -> entry.submitted && expire(entry, now, failures));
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
                StoreError cause = leaders.causeOfTimeout(proposal.createdNanos(), entry.uncertain);
                failures.add(() -> fail(proposal, cause));
            }
        }
        if (allExpired) {
            inFlight.release(entry);
        }
        return allExpired;
    }

    private boolean isExpired(Proposal proposal, long now) {
        return now - proposal.createdNanos() >= limits.timeout().toNanos();
    }

    private void fail(Proposal proposal, StoreError error) {
        if (proposal.completeExceptionally(new StoreErrorException(error))) {
            failed.increment();
        }
    }
}
