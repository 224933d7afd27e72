package io.leme.client.concurrency;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class KeyDeletionsTest {
    private static final ByteSequence KEY = ByteSequence.utf8("lock/1-1");

    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private final List<Long> delays = new ArrayList<>();
    private final Queue<Runnable> retries = new ArrayDeque<>();
    private CompletableFuture<?> answer = failure(ErrorFamily.NOT_NOW);
    private final KeyDeletions deletions =
            new KeyDeletions(
                    key -> answer,
                    lost,
                    millis -> {
                        delays.add(millis);
                        return retries::add;
                    });

    @Test
    void theDelaysGrowUpToALimitAndEndWithASuccess() {
        deletions.start(KEY).join();
        for (int i = 0; i < 10; i++) {
            retries.remove().run();
        }
        answer = CompletableFuture.completedFuture(null);
        retries.remove().run();

        assertThat(delays.subList(0, 6)).isSorted().doesNotHaveDuplicates();
        assertThat(delays.subList(6, 11)).allMatch(millis -> millis >= 750 && millis <= 1250);
        assertThat(retries).isEmpty();
    }

    @Test
    void aKeyHasOneSeriesOfAttemptsWhichEndsWithTheSession() {
        deletions.start(KEY).join();
        deletions.start(KEY).join();
        lost.complete(null);
        retries.remove().run();

        assertThat(retries).isEmpty();
    }

    @Test
    void aClosedClientIsNotAskedAgain() {
        answer = failure(ErrorFamily.BROKEN);
        deletions.start(KEY).join();

        assertThat(retries).isEmpty();
    }

    private static CompletableFuture<?> failure(ErrorFamily family) {
        return CompletableFuture.failedFuture(
                new StoreException(family, ErrorCode.UNAVAILABLE, "injected"));
    }
}
