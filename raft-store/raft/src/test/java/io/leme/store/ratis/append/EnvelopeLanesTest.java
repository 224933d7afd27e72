package io.leme.store.ratis.append;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.consensus.groupcommit.EntryPacing;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class EnvelopeLanesTest {
    private final List<Integer> entries = new ArrayList<>();
    private final Queue<CompletableFuture<Outcome>> outcomes = new ArrayDeque<>();
    private final ManualTicker ticker = new ManualTicker();
    private final EnvelopeLanes lanes =
            new EnvelopeLanes(
                    () -> 3,
                    this::log,
                    ticker,
                    (largeBytes, retry) ->
                            new EntryPacing(
                                    largeBytes, ticker, () -> 0, () -> 0, (_, _) -> {}, retry));

    @Test
    void aSmallEnvelopeWaitsBehindOneLargeEntryAtMost() {
        append(100);
        commit();

        append(500_000, 500_001, 500_002, 101);
        commit();

        assertThat(entries).containsExactly(100, 500_000, 101, 500_001);
    }

    @Test
    void smallEnvelopesDoNotWaitForEachOtherBehindALargeEntry() {
        append(100);
        commit();

        append(500_000, 101, 102, 103, 104);

        assertThat(entries).containsExactly(100, 500_000, 101, 102, 103);
    }

    @Test
    void largeEntriesOverlapAgainWhenNoSmallOnesCome() {
        append(100);
        commit();
        ticker.advance(EnvelopeLanes.CONTENTION);

        append(500_000, 500_001);

        assertThat(entries).containsExactly(100, 500_000, 500_001);
    }

    private void append(int... sizes) {
        for (int bytes : sizes) {
            var _ = lanes.append(ByteBuffer.allocate(bytes));
        }
    }

    private void commit() {
        outcomes.remove().complete(new Outcome.Committed());
    }

    private CompletableFuture<Outcome> log(ByteBuffer entry) {
        var outcome = new CompletableFuture<Outcome>();
        entries.add(entry.remaining());
        outcomes.add(outcome);
        return outcome;
    }
}
