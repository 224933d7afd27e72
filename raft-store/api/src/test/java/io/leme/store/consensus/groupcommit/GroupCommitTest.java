package io.leme.store.consensus.groupcommit;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.base.ManualTicker;
import io.leme.store.base.ManualTimers;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Envelope;
import io.leme.store.command.Put;
import io.leme.store.command.Result;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.telemetry.CallStages;
import io.leme.store.telemetry.StageRecorder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupCommitTest {
    private static final long SELF = 7;
    private static final Duration TIMEOUT = Duration.ofSeconds(7);

    private final ScriptedLog log = new ScriptedLog();
    private final ManualTicker ticker = new ManualTicker();
    private final LeaderHistory leaders = new LeaderHistory(ticker, Duration.ofSeconds(1));
    private final ManualTimers timers = new ManualTimers();
    private final CompletionExecutors completions = new CompletionExecutors(Runnable::run);

    /// Has at most one entry in flight, so that a few commands show what many would.
    private GroupCommit proposals = proposals(EnumSet.of(SchedulingRule.JOIN), 3, 10);

    private long timeMillis = Envelope.NO_TIME;

    private GroupCommit proposals(
            Set<SchedulingRule> rules, int batchCommands, int queuedCommands) {
        return new GroupCommit(
                SELF,
                100,
                log,
                new GroupCommitLimits(
                        batchCommands, 1 << 20, queuedCommands, 4 << 20, 1 << 20, TIMEOUT),
                leaders,
                new GroupCommitEnvironment(ticker, () -> timeMillis, rules, completions, timers));
    }

    @Test
    void anIdleLogTakesACommandAtOnce() {
        var _ = proposals.propose(put("a"));

        assertThat(log.size()).isEqualTo(1);
        assertThat(log.entry(0).commands()).containsExactly(put("a"));
    }

    @Test
    void commandsThatAnEventLoopReadsTogetherLeaveTogether() {
        useAllRules();
        List<Runnable> tasks = new ArrayList<>();
        completions.adopt(tasks::add);

        var _ = List.of(proposals.propose(put("a")), proposals.propose(put("b")));
        tasks.forEach(Runnable::run);

        assertThat(log.size()).isEqualTo(1);
        assertThat(log.entry(0).commands()).containsExactly(put("a"), put("b"));
    }

    @Test
    void aMemberForwardsEachCommandAtOnceUntilItHasManyCallers() {
        useAllRules();

        proposeTimes(2 * WriteScheduler.MANY_COMMANDS);

        assertThat(log.entries)
                .hasSize(WriteScheduler.MANY_COMMANDS - 1)
                .allMatch(entry -> entry.commands().size() == 1);
    }

    private void useAllRules() {
        proposals = proposals(EnumSet.allOf(SchedulingRule.class), 1000, 1000);
    }

    private List<CompletableFuture<Result>> proposeTimes(int times) {
        return IntStream.range(0, times).mapToObj(_ -> proposals.propose(put("a"))).toList();
    }

    @Test
    void timeAndAuthorAreWrittenOnlyWhenTheStateHasStamps() {
        useAllRules();
        CommandAuthor author = CommandAuthor.ofStoreUser("root");

        var _ = proposals.propose(put("a"), author);
        timeMillis = 1_000;
        var _ = proposals.propose(put("b"), author);

        assertThat(log.entries)
                .containsExactly(
                        new Envelope(SELF, 100, List.of(put("a"))),
                        new Envelope(SELF, 101, 1_000, List.of(put("b")), List.of(author)));
    }

    @Test
    void theLargestRequestIsTheSameWithTheLongestAuthor() {
        String text = "x".repeat(1_000);
        CommandAuthor longest = CommandAuthor.of(text, text, text, text, text, text);
        int overhead = EnvelopeCodec.encodedSize(putOf(1 << 19)) - (1 << 19);
        timeMillis = 1_000;

        assertThat(proposals.propose(putOf((1 << 20) - overhead), longest)).isNotDone();
        assertThat(proposals.propose(putOf((1 << 20) - overhead + 1))).isCompletedExceptionally();
    }

    private static Put putOf(int valueBytes) {
        return new Put(Bytes.utf8("k"), Bytes.wrap(new byte[valueBytes]), 0, false, false, false);
    }

    @Test
    void commandsThatMeetABusyLogTravelTogether() {
        proposeAll("a", "b", "c", "d", "e", "f", "g");

        assertThat(log.size()).as("one entry under way, the rest waits").isEqualTo(1);
        log.end(new Outcome.Committed());

        assertThat(log.entry(1).commands())
                .as("as many as an entry takes")
                .containsExactly(put("b"), put("c"), put("d"));
    }

    @Test
    void nobodyWaitsForALeaderThatVanished() {
        proposeAll("a", "b");
        assertThat(log.size()).as("b waits for a").isEqualTo(1);

        proposals.leaderChanged(OptionalLong.empty());
        assertThat(log.size()).as("and there is nobody to take it").isEqualTo(1);
        proposals.leaderChanged(OptionalLong.of(3));
        assertThat(log.entry(1).commands()).containsExactly(put("b"));

        proposeAll("c");
        log.end(new Outcome.NotAppended("the old leader came back"));
        timers.runAll();
        assertThat(log.entry(2).commands()).as("a, once more").containsExactly(put("a"));
        log.end(new Outcome.Committed());
        assertThat(log.size()).as("a is still under way").isEqualTo(3);
        log.end(new Outcome.Committed());
        assertThat(log.entry(3).commands()).containsExactly(put("c"));
    }

    @Test
    void everyCommandGetsItsOwnResult() {
        CompletableFuture<Result> first = proposals.propose(put("a"));
        CompletableFuture<Result> third = proposals.propose(put("c"));
        CompletableFuture<Result> fourth = proposals.propose(put("d"));
        answer(0, new Result.PutDone(2, Optional.empty()));
        answer(
                1,
                new Result.Rejected(StoreError.LEASE_NOT_FOUND),
                new Result.PutDone(3, Optional.empty()));

        assertThat(first).isCompletedWithValue(new Result.PutDone(2, Optional.empty()));
        assertFailed(third, StoreError.LEASE_NOT_FOUND);
        assertThat(fourth).isCompletedWithValue(new Result.PutDone(3, Optional.empty()));
    }

    @Test
    void entriesOfOthersAnswerNobody() {
        CompletableFuture<Result> mine = proposals.propose(put("a"));

        proposals.applied(
                new Envelope(8, 100, List.of(put("a"))),
                List.of(new Result.PutDone(2, Optional.empty())));

        assertThat(mine).isNotDone();
    }

    @Test
    void anEntryThatIsNotInTheLogIsSentAgainUnderANewSequence() {
        CompletableFuture<Result> command = proposals.propose(put("a"));
        log.end(new Outcome.NotAppended("no leader"));
        assertThat(log.size()).as("not at once").isEqualTo(1);

        timers.runAll();

        assertThat(log.size()).isEqualTo(2);
        assertThat(log.entry(1).commands()).isEqualTo(log.entry(0).commands());
        assertThat(log.entry(1).sequence()).isNotEqualTo(log.entry(0).sequence());
        answer(1, new Result.PutDone(2, Optional.empty()));
        assertThat(command).isCompleted();
    }

    @Test
    void aCommandThatNeverGotIntoTheLogFailsWithNoLeader() {
        CompletableFuture<Result> command = proposals.propose(put("a"));
        log.end(new Outcome.NotAppended("no leader"));
        ticker.advance(TIMEOUT);

        timers.runAll();

        assertFailed(command, StoreError.NO_LEADER);
        assertThat(log.size()).isEqualTo(1);
    }

    @Test
    void anEntryOfUnknownFateIsNeverSentAgain() {
        CompletableFuture<Result> command = proposals.propose(put("a"));
        log.end(new Outcome.Unknown("connection reset"));
        timers.runAll();
        ticker.advance(TIMEOUT.minusMillis(1));
        proposals.expire();

        assertThat(log.size()).isEqualTo(1);
        assertThat(command).isNotDone();
        ticker.advance(Duration.ofMillis(1));
        proposals.expire();
        assertFailed(command, StoreError.TIMEOUT_CONNECTION_LOST);
    }

    @Test
    void anEntryOfUnknownFateIsAnsweredWhenItIsAppliedAfterAll() {
        CompletableFuture<Result> command = proposals.propose(put("a"));
        log.end(new Outcome.Unknown("leader stepped down"));

        answer(0, new Result.PutDone(2, Optional.empty()));

        assertThat(command).isCompletedWithValue(new Result.PutDone(2, Optional.empty()));
    }

    @Test
    void whatANewLeaderHasNotTakenOverFailsAsSoonAsThatIsKnown() {
        useAllRules();
        CompletableFuture<Result> kept = proposals.propose(put("a"));
        CompletableFuture<Result> lost = proposals.propose(put("b"));
        log.end(new Outcome.Unknown("connection reset"));
        log.end(new Outcome.Unknown("connection reset"));
        CompletableFuture<Result> waitingForALeader = proposals.propose(put("c"));

        proposals.leaderChanged(OptionalLong.of(3));
        answer(0, new Result.PutDone(2, Optional.empty()));
        assertThat(lost).isNotDone();
        log.caughtUp.complete(null);

        assertThat(kept).isCompletedWithValue(new Result.PutDone(2, Optional.empty()));
        assertFailed(lost, StoreError.TIMEOUT_LEADER_FAILED);
        assertThat(waitingForALeader).isNotDone();
    }

    @Test
    void anEntryOfUnknownFateGivesItsPlaceToTheNext() {
        proposeAll("a", "b");

        log.end(new Outcome.Unknown("connection reset"));

        assertThat(log.size()).isEqualTo(2);
    }

    @Test
    void aCommandWithoutAnAnswerTimesOut() {
        CompletableFuture<Result> command = proposals.propose(put("a"));
        ticker.advance(TIMEOUT);
        proposals.expire();

        assertFailed(command, StoreError.TIMEOUT);
    }

    @Test
    void aCommandKnowsWhereItsTimeWent() {
        long began = ticker.nanos();
        ticker.advance(Duration.ofMillis(1));
        proposeAll("a");
        CompletableFuture<Result> second = proposals.propose(put("c"));
        ticker.advance(Duration.ofMillis(2));
        log.end(new Outcome.Committed());
        ticker.advance(Duration.ofMillis(3));
        proposals.applying();
        ticker.advance(Duration.ofMillis(4));
        answer(1, new Result.PutDone(2, Optional.empty()));
        ticker.advance(Duration.ofMillis(5));

        assertThat(stages(second, began))
                .containsExactly(
                        "checked 1.0 ms",
                        "queued 2.0 ms",
                        "replicated 3.0 ms",
                        "applied 4.0 ms",
                        "answered 5.0 ms");
    }

    @Test
    void aCommandThatTimedOutKnowsWhatItWaitedFor() {
        proposeAll("a", "b");
        CompletableFuture<Result> queued = proposals.propose(put("c"));
        ticker.advance(TIMEOUT);
        proposals.expire();

        assertThat(stages(queued, ticker.nanos() - TIMEOUT.toNanos()))
                .containsExactly("checked 0.0 ms", "queued 7000.0 ms");
    }

    private List<String> stages(CompletableFuture<Result> command, long beganNanos) {
        return ((StageRecorder) command)
                .stages(beganNanos, ticker.nanos()).stream()
                        .map(CallStages.Stage::toString)
                        .toList();
    }

    @Test
    void aTimeoutSaysWhenTheLeaderFailed() {
        CompletableFuture<Result> command = proposals.propose(put("a"));
        ticker.advance(Duration.ofSeconds(1));
        leaders.leaderChanged(OptionalLong.of(3));
        ticker.advance(TIMEOUT);
        proposals.expire();

        assertFailed(command, StoreError.TIMEOUT_LEADER_FAILED);
    }

    @Test
    void aCommandThatIsTooLargeIsRefused() {
        Bytes large = Bytes.wrap(new byte[(1 << 20) + 1]);

        assertFailed(
                proposals.propose(new Put(Bytes.utf8("k"), large, 0, false, false, false)),
                StoreError.REQUEST_TOO_LARGE);
        assertThat(log.size()).isZero();
    }

    @Test
    void aFullQueueRefuses() {
        proposeAll("a", "1", "2", "3", "4", "5", "6", "7", "8", "9", "10");

        assertFailed(proposals.propose(put("11")), StoreError.TOO_MANY_REQUESTS);
    }

    @Test
    void closingFailsWhatIsUnderWay() {
        CompletableFuture<Result> sent = proposals.propose(put("a"));

        proposals.close();

        assertFailed(sent, StoreError.STOPPED);
        assertFailed(proposals.propose(put("b")), StoreError.STOPPED);
    }

    private void proposeAll(String... keys) {

        for (String key : keys) {
            var _ = proposals.propose(put(key));
        }
    }

    private void answer(int entry, Result... results) {
        proposals.applied(log.entry(entry), List.of(results));
    }

    private static Command put(String key) {
        return new Put(Bytes.utf8(key), Bytes.EMPTY, 0, false, false, false);
    }

    private static void assertFailed(CompletableFuture<Result> future, StoreError error) {
        assertThat(future).isCompletedExceptionally();
        assertThat(((StoreErrorException) future.exceptionNow()).error()).isEqualTo(error);
    }
}
