package io.leme.store.ratis.append;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.consensus.groupcommit.EntryPacing;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class EnvelopeBatcherTest {
    private static final int MAX_ENTRY_BYTES = 10;
    private static final String MUCH = "x".repeat(72 << 10);

    private final List<String> entries = new ArrayList<>();
    private final List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
    private final List<CompletableFuture<Outcome>> answers = new ArrayList<>();
    private final ManualTicker ticker = new ManualTicker();
    private final List<Runnable> alarms = new ArrayList<>();
    private int members = 3;
    private final EnvelopeBatcher joiner =
            new EnvelopeBatcher(
                    () -> members,
                    this::log,
                    MAX_ENTRY_BYTES,
                    ticker,
                    retry ->
                            new EntryPacing(
                                    MUCH.length(),
                                    ticker,
                                    () -> 0,
                                    () -> 0,
                                    (pause, task) -> alarms.add(task),
                                    retry));

    @Test
    void whatComesAloneLeavesAtOnce() {
        append("one");

        assertThat(entries).containsExactly("one");
    }

    @Test
    void whatComesWhileAnEntryIsUnderWayLeavesTogetherAfterIt() {
        append("one");
        append("two");
        append("three");
        assertThat(entries).containsExactly("one");

        outcomes.getFirst().complete(new Outcome.Committed());

        assertThat(entries).containsExactly("one", "twothree");
    }

    @Test
    void anEntryIsNotFilledBeyondItsSize() {
        append("one");
        append("12345");
        append("67890");
        append("more");

        outcomes.getFirst().complete(new Outcome.Committed());
        assertThat(entries).containsExactly("one", "1234567890");

        outcomes.get(1).complete(new Outcome.Committed());
        assertThat(entries).containsExactly("one", "1234567890", "more");
    }

    @Test
    void allWhoTravelTogetherShareTheOutcome() {
        append("one");
        append("two");
        append("three");

        outcomes.getFirst().complete(new Outcome.Committed());
        assertThat(answers.get(1)).isNotDone();
        outcomes.get(1).complete(new Outcome.Unknown("deposed"));

        assertThat(answers.get(1)).isCompletedWithValue(new Outcome.Unknown("deposed"));
        assertThat(answers.get(2)).isCompletedWithValue(new Outcome.Unknown("deposed"));
    }

    @Test
    void aLogThatBreaksLeavesTheOutcomeUnknownAndIsTriedAgainByTheNext() {
        append("one");
        append("two");

        outcomes.getFirst().completeExceptionally(new IllegalStateException("broken"));

        assertThat(answers.getFirst().join()).isInstanceOf(Outcome.Unknown.class);
        assertThat(entries).containsExactly("one", "two");
    }

    @Test
    void aMomentIsLeftForThoseWhomTheLastEntryAnswered() {
        append("one");
        append("two");
        ticker.advance(Duration.ofMillis(1));
        outcomes.getFirst().complete(new Outcome.Committed());
        assertThat(entries).containsExactly("one");

        append("three");
        assertThat(entries).containsExactly("one", "twothree");
    }

    @Test
    void andNoMoreThanAMoment() {
        append("one");
        append("two");
        ticker.advance(Duration.ofMillis(1));
        outcomes.getFirst().complete(new Outcome.Committed());

        ticker.advance(Duration.ofMillis(2));
        alarms.getFirst().run();
        assertThat(entries).containsExactly("one", "two");
    }

    @Test
    void callersThatTakeTurnsInTwoGroupsComeToShareAnEntry() {
        appendEach("abcdefgh");

        repeatCallers(6);

        assertThat(entries.getLast()).hasSize(8);
    }

    @Test
    void aCallerThatAFollowerAnsweredEarlyIsNotAwaitedTwice() {
        appendEach("abcdefgh");
        repeatCallers(6);

        append("1");
        commitLast();
        appendEach("2345678");

        assertThat(entries.getLast()).isEqualTo("12345678");
    }

    @Test
    void membersThatBatchAreNotAwaitedForMoreThanOneEnvelopeEach() {
        append("a");
        for (int round = 1; round <= 6; round++) {
            appendEach("abc");
            commitLast();
            assertThat(entries).hasSize(1 + round);
        }
    }

    private void repeatCallers(int rounds) {
        for (int i = 0; i < rounds; i++) {
            String answered = entries.getLast();
            commitLast();
            appendEach(answered);
        }
    }

    private void commitLast() {
        ticker.advance(Duration.ofMillis(1));
        outcomes.getLast().complete(new Outcome.Committed());
    }

    private void appendEach(String letters) {
        letters.chars().forEach(letter -> append(Character.toString(letter)));
    }

    @Test
    void muchDoesNotWaitForWhoIsMissing() {
        append("one");
        append("two");
        ticker.advance(Duration.ofMillis(1));
        outcomes.getFirst().complete(new Outcome.Committed());
        assertThat(entries).containsExactly("one");

        append(MUCH);
        assertThat(entries).containsExactly("one", "two", MUCH);
    }

    @Test
    void muchLeavesBehindOneEntryAndNotBehindTwo() {
        append("one");
        append(MUCH);
        append(MUCH);
        assertThat(entries).containsExactly("one", MUCH);

        outcomes.getFirst().complete(new Outcome.Committed());

        assertThat(entries).containsExactly("one", MUCH, MUCH);
    }

    @Test
    void whoIsAloneDecidesForItselfWhatTravelsTogether() {
        members = 1;
        append("one");
        append("two");
        assertThat(entries).containsExactly("one", "two");

        append("three");
        assertThat(entries).containsExactly("one", "two", "three");
    }

    private void append(String envelope) {
        answers.add(joiner.append(StandardCharsets.UTF_8.encode(envelope)));
    }

    private CompletableFuture<Outcome> log(ByteBuffer entry) {
        entries.add(StandardCharsets.UTF_8.decode(entry).toString());
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        outcomes.add(outcome);
        return outcome;
    }
}
