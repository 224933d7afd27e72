package io.leme.store.consensus.groupcommit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import io.leme.store.consensus.EntryLog.Outcome;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class LeaderGroupCommitTest {
    private static final int MAX_ENTRY_BYTES = 10;
    private static final String LARGE = "x".repeat(WriteScheduler.LARGE_BYTES);
    private static final String WHOLE_BUDGET = "x".repeat(WriteScheduler.BUDGET_BYTES);

    private final List<String> entries = new ArrayList<>();
    private final List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
    private final List<CompletableFuture<Outcome>> answers = new ArrayList<>();
    private final ManualTicker ticker = new ManualTicker();
    private LeaderGroupCommit leader = leader(MAX_ENTRY_BYTES);

    private LeaderGroupCommit leader(int maxEntryBytes) {
        return new LeaderGroupCommit(
                new LeaderGroupCommit.Log(this::log, maxEntryBytes, () -> 0),
                EnumSet.allOf(SchedulingRule.class),
                ticker,
                (_, _) -> {});
    }

    @Test
    void envelopesThatMeetAnEntryLeaveTogetherAfterIt() {
        append("one", "two", "three");
        assertThat(entries).containsExactly("one");

        outcomes.getFirst().complete(new Outcome.Committed());
        assertThat(entries).containsExactly("one", "twothree");
    }

    @Test
    void anEntryIsNotFilledBeyondItsSize() {
        append("one", "12345", "67890", "more");

        outcomes.getFirst().complete(new Outcome.Committed());
        assertThat(entries).containsExactly("one", "1234567890");
        outcomes.get(1).complete(new Outcome.Committed());
        assertThat(entries).containsExactly("one", "1234567890", "more");
    }

    @Test
    void theEnvelopesOfAnEntryShareItsOutcome() {
        append("one", "two", "three");
        outcomes.getFirst().complete(new Outcome.Committed());
        assertThat(answers.get(1)).isNotDone();

        outcomes.get(1).complete(new Outcome.Unknown("deposed"));

        assertThat(answers.get(1)).isCompletedWithValue(new Outcome.Unknown("deposed"));
        assertThat(answers.get(2)).isCompletedWithValue(new Outcome.Unknown("deposed"));
    }

    @Test
    void aFailedAppendHasAnUnknownOutcomeAndLetsTheNextEntryLeave() {
        append("one", "two");

        outcomes.getFirst().completeExceptionally(new IllegalStateException("broken"));

        assertThat(answers.getFirst().join()).isInstanceOf(Outcome.Unknown.class);
        assertThat(entries).containsExactly("one", "two");
    }

    @Test
    void aLargeEntryLeavesBehindOneEntryButNotBehindTwo() {
        append(LARGE + 1, LARGE + 2, LARGE + 3);
        assertThat(entries).containsExactly(LARGE + 1, LARGE + 2);

        outcomes.getFirst().complete(new Outcome.Committed());
        assertThat(entries).containsExactly(LARGE + 1, LARGE + 2, LARGE + 3);
    }

    @Test
    void aSmallEnvelopeOvertakesTheLargeOnesThatExceedTheBudget() {
        append("one");
        outcomes.getFirst().complete(new Outcome.Committed());

        append(WHOLE_BUDGET, WHOLE_BUDGET, "two");
        assertThat(entries).containsExactly("one", WHOLE_BUDGET, "two");

        outcomes.get(1).complete(new Outcome.Unknown("deposed"));
        assertThat(entries)
                .as("while the small one is in flight")
                .containsExactly("one", WHOLE_BUDGET, "two");

        outcomes.get(2).complete(new Outcome.Committed());
        assertThat(entries).containsExactly("one", WHOLE_BUDGET, "two", WHOLE_BUDGET);
    }

    @Test
    void aFewSmallEnvelopesLeaveBehindALargeEntryAtOnce() {
        append(LARGE, "1", "2", "3", "4");

        assertThat(entries).containsExactly(LARGE, "1", "2", "3");
    }

    @Test
    void aSmallEnvelopeIsNotJoinedWithALargeOne() {
        leader = leader(Integer.MAX_VALUE);

        append("one", "two", "three", LARGE);
        outcomes.getFirst().complete(new Outcome.Committed());
        outcomes.get(1).complete(new Outcome.Committed());

        assertThat(entries).containsExactly("one", "twothree", LARGE);
    }

    @Test
    void largeEnvelopesOverlapAgainWhenSmallOnesHaveEnded() {
        append("one");
        outcomes.getFirst().complete(new Outcome.Committed());
        ticker.advance(LeaderGroupCommit.AFTER_SMALL_ENVELOPE);

        append(WHOLE_BUDGET, WHOLE_BUDGET);

        assertThat(entries).containsExactly("one", WHOLE_BUDGET, WHOLE_BUDGET);
    }

    private void append(String... envelopes) {
        for (String envelope : envelopes) {
            answers.add(leader.append(UTF_8.encode(envelope)));
        }
    }

    private CompletableFuture<Outcome> log(ByteBuffer entry) {
        entries.add(UTF_8.decode(entry).toString());
        outcomes.add(new CompletableFuture<>());
        return outcomes.getLast();
    }
}
