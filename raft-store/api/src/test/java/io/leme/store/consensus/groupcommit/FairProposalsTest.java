package io.leme.store.consensus.groupcommit;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.base.ManualTicker;
import io.leme.store.base.ManualTimers;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Envelope;
import io.leme.store.command.GrantLease;
import io.leme.store.command.Put;
import io.leme.store.command.Result;
import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.fairness.Requester;
import io.leme.store.fairness.TestCall;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FairProposalsTest {
    private static final Command SMALL = put(100);
    private static final Command MEDIUM = put(30_000);
    private static final Command LARGE = put(500_000);
    private static final Command PREFIX =
            new DeleteRange(KeyInterval.ofPrefix(Bytes.utf8("a")), false);
    private static final Result DONE = new Result.Done(1);

    private final ScriptedLog log = new ScriptedLog();
    private final ManualTicker ticker = new ManualTicker();
    private final ManualTimers timers = new ManualTimers();
    private final GroupCommit proposals = newGroupCommit();
    private final TestCall heavy = new TestCall("host", 1);
    private final TestCall quiet = new TestCall("host", 2);
    private int applied;

    @Test
    void cheapCommandsOvertakeTheExpensiveOnesOfTheirOwnConnection() {
        flood(LARGE, 20);

        assertThat(commandsUntil(propose(SMALL, heavy))).isEqualTo(2);
        assertThat(commandsUntil(propose(new GrantLease(1, 5), heavy))).isLessThanOrEqualTo(3);
    }

    @Test
    void aSmallCommandLeavesWhileALargeOneIsInFlight() {
        flood(LARGE, 20);
        flood(SMALL, 1);

        assertThat(log.entries)
                .extracting(Envelope::commands)
                .containsExactly(List.of(LARGE), List.of(SMALL));
    }

    @Test
    void withoutALeaderOnlyTheBudgetIsSentAgain() {
        flood(LARGE, 20);

        log.end(new Outcome.NotAppended("no leader"));
        pass(Duration.ofMillis(100));
        proposals.expire();

        assertThat(log.size()).isEqualTo(2);
    }

    @Test
    void aQuietClientWaitsOnlyForTheBudgetOfAFlood() {
        flood(MEDIUM, 300);

        assertThat(commandsUntil(propose(MEDIUM, quiet))).isLessThan(12);
        assertThat(quiet.wasHeldBack()).isFalse();
    }

    @Test
    void aHeavyClientGetsItsTurnBesideAFlood() {
        flood(LARGE, 20);

        assertThat(commandsUntil(propose(LARGE, quiet))).isLessThanOrEqualTo(3);
    }

    @Test
    void theBudgetGrowsWhenTheDiskBecomesSlow() {
        IntStream.range(0, 100).forEach(_ -> proposals.synced(50_000_000));
        flood(LARGE, 10);

        assertThat(commandsUntil(propose(SMALL, quiet))).isEqualTo(7);
    }

    @Test
    void theBudgetShrinksAtTheFirstFastSync() {
        IntStream.range(0, 100).forEach(_ -> proposals.synced(50_000_000));
        proposals.synced(1_000_000);
        flood(LARGE, 10);

        assertThat(commandsUntil(propose(SMALL, quiet))).isEqualTo(2);
    }

    @Test
    void theBudgetGrowsNoFurtherWhenTheDiskStalls() {
        IntStream.range(0, 100).forEach(_ -> proposals.synced(5_000_000_000L));
        flood(LARGE, 10);

        assertThat(commandsUntil(propose(SMALL, quiet))).isEqualTo(7);
    }

    @Test
    void commandsThatWereSlowToApplyLeaveOneByOne() {
        flood(PREFIX, 50);
        IntStream.range(0, 10).forEach(_ -> applyNext(50));

        assertThat(proposals.pending()).isEqualTo(40);
        assertThat(heavy.wasHeldBack()).isTrue();
    }

    @Test
    void commandsThatWereFastToApplyLeaveTogether() {
        flood(PREFIX, 50);
        IntStream.range(0, 3).forEach(_ -> applyNext(0));

        assertThat(proposals.pending()).isZero();
    }

    @Test
    void anEntryOfUnknownOutcomeReleasesItsBudget() {
        flood(LARGE, 2);

        log.end(new Outcome.Unknown("lost"));

        assertThat(log.size()).isEqualTo(applied + 2);
    }

    @Test
    void aCommandThatIsHeldTooLongIsRefusedWithoutLeaving() {
        flood(LARGE, 2);
        CompletableFuture<Result> last = propose(LARGE, heavy);
        applyNext(6500);
        proposals.expire();

        assertThat(errorOf(last)).isEqualTo(StoreError.TOO_MANY_REQUESTS);
        applyNext(1);
        assertThat(log.size()).isEqualTo(applied);
    }

    @Test
    void oneConnectionCannotFillTheQueue() {
        flood(LARGE, 100);

        assertThat(errorOf(propose(LARGE, heavy))).isEqualTo(StoreError.TOO_MANY_REQUESTS);
        CompletableFuture<Result> other = propose(LARGE, quiet);
        proposals.close();
        assertThat(errorOf(other)).isEqualTo(StoreError.STOPPED);
    }

    @Test
    void aCommandForWhichItsEntryHadNoMemoryLeavesAgain() {
        CompletableFuture<Result> write = propose(SMALL, quiet);

        proposals.applied(
                log.entry(applied++), List.of(new Result.Rejected(StoreError.TOO_MANY_REQUESTS)));
        applyNext(1);

        assertThat(write).isCompletedWithValue(DONE);
    }

    @Test
    void aWriteThatStillWaitsEndsWithItsCall() {
        flood(LARGE, 5);
        var ended = new TestCall("host", 3);
        Command late = put(400_000);
        CompletableFuture<Result> write = propose(late, ended);
        ended.cancel();
        commandsUntil(propose(LARGE, heavy));
        proposals.expire();

        assertThat(errorOf(write)).isEqualTo(StoreError.TIMEOUT);
        assertThat(log.entries).noneMatch(entry -> entry.commands().contains(late));
        commandsUntil(propose(new GrantLease(1, 5), ended));
    }

    private GroupCommit newGroupCommit() {
        return new GroupCommit(
                1,
                100,
                log,
                new GroupCommitLimits(
                        1024, 1 << 20, 1000, 32 << 20, 1 << 20, Duration.ofSeconds(7)),
                new LeaderHistory(ticker, Duration.ofSeconds(1)),
                new GroupCommitEnvironment(
                        ticker,
                        () -> Envelope.NO_TIME,
                        EnumSet.allOf(SchedulingRule.class),
                        new CompletionExecutors(Runnable::run),
                        timers));
    }

    private CompletableFuture<Result> propose(Command command, Requester call) {
        return proposals.propose(command, CommandAuthor.NONE, call);
    }

    private void flood(Command command, int times) {
        for (int i = 0; i < times; i++) {
            var _ = propose(command, heavy);
        }
    }

    private void pass(Duration time) {
        ticker.advance(time);
        timers.runAll();
    }

    /// Applies entries until the write is answered, and counts their commands.
    private int commandsUntil(CompletableFuture<Result> write) {
        int commands = 0;
        while (!write.isDone()) {
            commands += log.entry(applied).commands().size();
            applyNext(0);
        }
        assertThat(write).isCompletedWithValue(DONE);
        return commands;
    }

    private void applyNext(int millisPerCommand) {
        Envelope entry = log.entry(applied++);
        log.end(new Outcome.Committed());
        proposals.applying();
        IntConsumer executed = proposals.executing(entry);
        for (int i = 0; i < entry.commands().size(); i++) {
            ticker.advance(Duration.ofMillis(millisPerCommand));
            executed.accept(i);
        }
        proposals.applied(entry, Collections.nCopies(entry.commands().size(), DONE));
    }

    private static StoreError errorOf(CompletableFuture<Result> write) {
        return ((StoreErrorException) write.exceptionNow()).error();
    }

    private static Command put(int bytes) {
        return new Put(Bytes.utf8("key"), Bytes.wrap(new byte[bytes]), 0, false, false, false);
    }
}
