package io.leme.store.consensus.groupcommit;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Interleavings;
import io.leme.store.base.Bytes;
import io.leme.store.base.ManualTicker;
import io.leme.store.base.ManualTimers;
import io.leme.store.command.Command;
import io.leme.store.command.Compact;
import io.leme.store.command.Envelope;
import io.leme.store.command.Result;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.EntryLog;
import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Callers, the log, the apply thread and the timers meet in group commit. Commands are numbered,
/// and the result of each is its number.
@Tag("interleavings")
final class GroupCommitInterleavingTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(7);
    private static final Duration LONGER_THAN_ANY_DELAY = Duration.ofMillis(50);

    @Test
    void aCommandThatMeetsTheEndOfAnEntryLeaves() {
        on(() -> new Member().propose(1))
                .thread(member -> member.propose(2))
                .thread(Member::apply)
                .check(member -> assertThat(member.settle()).containsExactly(1L, 2L))
                .explore(40);
    }

    @Test
    void commandsKeepTheirOrderWhicheverThreadSendsThem() {
        on(() -> new Member().propose(1).propose(2))
                .thread(member -> member.propose(3))
                .thread(member -> member.reply(new Outcome.Committed()))
                .check(member -> assertThat(member.settle()).containsExactly(1L, 2L, 3L))
                .explore(50);
    }

    @Test
    void whoWaitsForAnAlarmWhileAnotherOneRingsIsRetried() {
        Interleavings.of(() -> new Delayed().waitUntil(1))
                .thread(delayed -> delayed.timers.runAll())
                .thread(delayed -> delayed.waitUntil(2))
                .check(delayed -> {
                    delayed.timers.runAll();
                    assertThat(delayed.waiting).isFalse();
                })
                .explore(40);
    }

    @Test
    void aRefusedEntryIsAppendedAtMostOnceWhileTheLeaderChangesAndTimeRunsOut() {
        on(() -> new Member().propose(1).propose(2))
                .thread(member -> member.reply(new Outcome.NotAppended("")).timers.runAll())
                .thread(member -> member.commit.leaderChanged(OptionalLong.of(1)))
                .thread(member -> member.after(TIMEOUT).commit.expire())
                .check(member -> {
                    member.settle();
                    assertThat(member.propose(3).settle()).as("no slot is lost").endsWith(3L);
                })
                .explore(50);
    }

    @Test
    void closingLeavesNobodyWaiting() {
        on(() -> new Member().propose(1))
                .thread(member -> member.propose(2))
                .thread(member -> member.commit.close())
                .check(Member::settle)
                .explore(40);
    }

    private static Interleavings<Member> on(Supplier<Member> members) {
        return Interleavings.of(members).ignoring(EnvelopeCodec.class, Bytes.class, Ledger.class);
    }

    /// Group commit over a log whose entries end and are applied when a test says so.
    private static final class Member implements EntryLog {
        final ManualTicker ticker = new ManualTicker();
        final ManualTimers timers = new ManualTimers();
        final Ledger ledger = new Ledger();
        final GroupCommit commit =
                new GroupCommit(
                        1,
                        1,
                        this,
                        new GroupCommitLimits(10, 1024, 10, 1024, 1024, TIMEOUT),
                        new LeaderHistory(ticker, TIMEOUT),
                        new GroupCommitEnvironment(
                                ticker,
                                () -> Envelope.NO_TIME,
                                // Without FORWARD_AT_ONCE, so that two commands are enough to wait.
                                EnumSet.complementOf(EnumSet.of(SchedulingRule.FORWARD_AT_ONCE)),
                                new CompletionExecutors(Runnable::run),
                                timers));

        Member() {
            // The periodic check for timeouts also sends what is due, and would hide a lost
            // wake-up.
            timers.removeAll();
        }

        Member propose(long number) {
            ledger.proposed(number, commit.propose(new Compact(number)));
            return this;
        }

        Member after(Duration time) {
            ticker.advance(time);
            return this;
        }

        /// Ends the oldest entry without an outcome, if there is one.
        Member reply(Outcome outcome) {
            Entry entry = ledger.nextToEnd(outcome);
            if (entry != null) {
                entry.outcome().complete(outcome);
            }
            return this;
        }

        /// Applies the next entry, if there is one.
        Member apply() {
            Envelope envelope = ledger.nextToApply();
            if (envelope != null) {
                commit.applied(envelope, Ledger.resultsOf(envelope));
            }
            return this;
        }

        /// Applies all entries, rings all alarms, and checks the answers. Outcomes that are still
        /// open stay so, because a late one would hide a lost wake-up.
        ///
        /// @return the commands that were applied, in order
        List<Long> settle() {
            do {
                apply().after(LONGER_THAN_ANY_DELAY);
            } while (timers.runAll() || ledger.hasWork());
            ledger.checkAnswers();
            assertThat(commit.pending()).isZero();
            return ledger.applied;
        }

        @Override
        public CompletableFuture<Outcome> submit(byte[] entry) {
            var outcome = new CompletableFuture<Outcome>();
            ledger.submitted(entry, outcome);
            return outcome;
        }

        @Override
        public int maxEntryBytes() {
            return 4096;
        }

        @Override
        public long roundTripNanos() {
            return 0;
        }

        @Override
        public CompletableFuture<Void> caughtUp() {
            return new CompletableFuture<>();
        }
    }

    /// The owner of an alarm, which ends each wait of the scheduler.
    private static final class Delayed {
        final ManualTimers timers = new ManualTimers();
        final RetryAlarm alarm =
                new RetryAlarm(
                        (_, task) -> {
                            var _ = timers.schedule(task, 0, TimeUnit.NANOSECONDS);
                        },
                        this::retry);
        boolean waiting;

        synchronized Delayed waitUntil(long nanos) {
            waiting = true;
            alarm.set(0, nanos);
            return this;
        }

        private synchronized void retry() {
            waiting = false;
        }
    }

    private record Entry(Envelope envelope, CompletableFuture<Outcome> outcome) {}

    /// What was proposed, submitted and applied. Needs no lock, because no thread is switched here.
    private static final class Ledger {
        final List<Long> applied = new ArrayList<>();
        private final Map<Long, CompletableFuture<Result>> answers = new TreeMap<>();
        private final Queue<Entry> toEnd = new ArrayDeque<>();
        private final Queue<Entry> toApply = new ArrayDeque<>();

        void proposed(long number, CompletableFuture<Result> answer) {
            answers.put(number, answer);
        }

        void submitted(byte[] bytes, CompletableFuture<Outcome> outcome) {
            var entry = new Entry(EnvelopeCodec.decode(ByteBuffer.wrap(bytes)).getFirst(), outcome);
            toEnd.add(entry);
            toApply.add(entry);
        }

        Entry nextToEnd(Outcome outcome) {
            Entry entry = toEnd.poll();
            if (outcome instanceof Outcome.NotAppended) {
                toApply.remove(entry);
            }
            return entry;
        }

        Envelope nextToApply() {
            Entry entry = toApply.poll();
            if (entry == null) {
                return null;
            }
            entry.envelope().commands().forEach(command -> applied.add(numberOf(command)));
            return entry.envelope();
        }

        boolean hasWork() {
            return !toApply.isEmpty();
        }

        static List<Result> resultsOf(Envelope envelope) {
            return envelope.commands().stream()
                    .<Result>map(command -> new Result.Done(numberOf(command)))
                    .toList();
        }

        private static long numberOf(Command command) {
            return ((Compact) command).revision();
        }

        void checkAnswers() {
            assertThat(applied).doesNotHaveDuplicates();
            answers.forEach((number, answer) -> {
                assertThat(answer.isDone()).as("command %d is answered", number).isTrue();
                if (!answer.isCompletedExceptionally()) {
                    assertThat(answer.resultNow()).isEqualTo(new Result.Done(number));
                } else if (((StoreErrorException) answer.exceptionNow()).error()
                        == StoreError.NO_LEADER) {
                    assertThat(applied).as("safe to send again").doesNotContain(number);
                }
            });
        }
    }
}
