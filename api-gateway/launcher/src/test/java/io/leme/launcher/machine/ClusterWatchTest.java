package io.leme.launcher.machine;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.WatchRequest;
import io.leme.client.watch.Watcher;
import io.leme.client.watch.Watches;
import io.leme.launcher.cli.TestStore;
import io.leme.machinery.workqueue.PeriodicTask;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterWatchTest {
    private static final int RARELY = 1_000_000;

    private final ManualWatches watches = new ManualWatches();
    private final ClusterWatch watch = new ClusterWatch(watches);
    private int rounds;
    private boolean settles = true;
    private String input = "first";

    /// The test creates and ends its watchers.
    private static final class ManualWatches implements Watches, Watcher {
        final List<WatchListener> listeners = new ArrayList<>();
        CompletableFuture<Long> created = new CompletableFuture<>();

        @Override
        public Watcher watch(WatchRequest request, WatchListener listener) {
            listeners.add(listener);
            created = new CompletableFuture<>();
            return this;
        }

        @Override
        public CompletableFuture<Long> created() {
            return created;
        }

        @Override
        public void requestProgress() {}

        @Override
        public void close() {}
    }

    private boolean round() {
        rounds++;
        return settles;
    }

    private int roundsIn(int runs, PeriodicTask.Task task) {
        rounds = 0;
        try {
            for (int i = 0; i < runs; i++) {
                task.run();
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return rounds;
    }

    @Test
    void aSettledRoundRunsOnlyOnceInItsPeriod() {
        assertThat(roundsIn(21, watch.whenDue(10, this::round))).isEqualTo(3);
        assertThat(roundsIn(5, watch.whenDue(1, this::round))).isEqualTo(5);
        assertThat(watches.listeners).hasSize(1);
    }

    @Test
    void aChangedInputRepeatsTheRoundUntilItSettles() {
        var task = watch.whenDue(RARELY, () -> input, this::round);
        assertThat(roundsIn(5, task)).isOne();

        input = "second";
        settles = false;
        assertThat(roundsIn(5, task)).isEqualTo(5);
        settles = true;
        assertThat(roundsIn(5, task)).isOne();
    }

    @Test
    void aFailedRoundIsRepeatedBeforeItsPeriodIsOver() {
        var task =
                watch.whenDue(
                        3,
                        () -> {
                            if (!round()) {
                                throw new IOException("failed");
                            }
                            return true;
                        });
        assertThat(roundsIn(3, task)).isOne();

        settles = false;
        assertThatThrownBy(task::run).hasMessage("failed");
        settles = true;
        assertThat(roundsIn(1, task)).isOne();
    }

    @Test
    void roundsRunAgainForWhatNoWatcherHasSeen() {
        var task = watch.whenDue(RARELY, this::round);
        var refusal = new StoreException(ErrorFamily.REJECTED, ErrorCode.PERMISSION_DENIED, "no");
        assertThat(roundsIn(5, task)).isOne();
        watches.created.complete(1L);
        assertThat(roundsIn(5, task)).as("after the creation").isOne();

        watches.listeners.getLast().onCompacted(2);
        var _ = roundsIn(1, task);
        watches.created.completeExceptionally(refusal);
        watches.listeners.getLast().onError(refusal);
        assertThat(roundsIn(5, task)).as("after a refusal").isOne();
        assertThat(watches.listeners).hasSize(3);
    }

    @Test
    @Tag("server")
    void aRoundSeesEachChangeOfTheRecordAndOfTheKeysBelowIt(@TempDir Path folder) throws Exception {
        try (var member = new TestStore(folder)) {
            var store = new ClusterStore(member.client());
            for (String key : List.of(ClusterRecord.KEY, Revocations.KEY)) {
                List<String> seen = new ArrayList<>();
                var task =
                        store.watch()
                                .whenDue(RARELY, () -> seen.add(store.text(key, false).orElse("")));
                for (String value : List.of("a", "b", "c")) {
                    store.put(key, value);
                    eventually(() -> roundsIn(1, task) == 0 && seen.getLast().equals(value));
                }
            }
        }
    }
}
