package io.leme.store.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.auth.AuthState;
import io.leme.store.auth.CallerIdentity;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.base.ManualTicker;
import io.leme.store.command.Range;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.SnapshotPublisher;
import io.leme.store.mvcc.range.KeyCounter;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.HeapBackend;
import io.leme.store.storage.NotInMemoryException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reads of one event loop that ask together.
class ReadBatcherTest {
    private static final Range KEY = Range.of(KeyInterval.single(Bytes.utf8("key")));

    private static final Caller NOBODY =
            new Caller(() -> AuthState.FRESH, CallerIdentity.ANONYMOUS);

    @TempDir private Path directory;

    private final Queue<Runnable> loop = new ArrayDeque<>();
    private final Queue<Runnable> longReads = new ArrayDeque<>();
    private final Questions questions = new Questions();
    private final SnapshotPublisher publisher = new SnapshotPublisher();
    private int viewsOpened;
    private final KeyValueOperations keyValues =
            new KeyValueOperations(
                    command -> new CompletableFuture<>(),
                    questions,
                    () -> {
                        viewsOpened++;
                        return publisher.open();
                    },
                    publisher::hold,
                    CompletableFuture::new,
                    (_, _) -> longReads::add,
                    publisher::isNarrow,
                    new ManualTicker());
    private final KeyValueOperations.ReadBatcher reads = keyValues.readBatcher(loop::add);

    @BeforeEach
    void publish() {
        HeapBackend backend = HeapBackend.open(directory);
        publisher.publish(backend.snapshot(), StatePosition.FRESH, KeyCounter.of(backend));
    }

    @AfterEach
    void allViewsAreClosed() {
        assertThat(publisher.openViews()).isZero();
        publisher.close();
    }

    @Test
    void readsOfOneTurnShareAQuestionAndAView() {
        List<CompletableFuture<String>> answers = List.of(read("a"), read("b"), read("c"));
        turn();

        assertThat(questions.open).hasSize(1);
        assertThat(answers).noneMatch(CompletableFuture::isDone);

        questions.open.getFirst().complete(null);
        assertThat(answers).noneMatch(CompletableFuture::isDone);
        turn();

        assertThat(answers).extracting(CompletableFuture::join).containsExactly("a", "b", "c");
        assertThat(viewsOpened).isEqualTo(1);
        assertThat(keyValues.ranges()).isEqualTo(3);
    }

    /// Its state may be older than what the later one has to see.
    @Test
    void aReadNeverUsesAQuestionThatWasAskedBeforeItCame() {
        CompletableFuture<String> early = read("early");
        turn();
        CompletableFuture<String> late = read("late");
        questions.open.getFirst().complete(null);
        turn();

        assertThat(early).isCompletedWithValue("early");
        assertThat(late).isNotDone();
        assertThat(questions.open).hasSize(2);

        questions.open.getLast().complete(null);
        turn();

        assertThat(late).isCompletedWithValue("late");
        assertThat(viewsOpened).isEqualTo(2);
    }

    @Test
    void allHearThatThereWasNoAnswer() {
        List<CompletableFuture<String>> answers = List.of(read("a"), read("b"));
        turn();
        questions
                .open
                .getFirst()
                .completeExceptionally(new StoreErrorException(StoreError.TIMEOUT));
        turn();

        assertThat(answers)
                .extracting(answer -> ((StoreErrorException) answer.exceptionNow()).error())
                .containsExactly(StoreError.TIMEOUT, StoreError.TIMEOUT);
        assertThat(keyValues.failedReadIndexes()).isEqualTo(2);
    }

    @Test
    void aReadThatFailsFailsAlone() {
        CompletableFuture<String> broken =
                reads.range(
                        KEY,
                        NOBODY,
                        view -> {
                            throw new IllegalStateException("broken");
                        });
        CompletableFuture<String> whole = read("whole");
        turn();
        questions.open.getFirst().complete(null);
        turn();

        assertThat(broken).isCompletedExceptionally();
        assertThat(whole).isCompletedWithValue("whole");
    }

    @Test
    void whatLiesOnDiskIsReadWhereReadsMayWait() {
        AtomicInteger looks = new AtomicInteger();
        CompletableFuture<String> cold =
                reads.range(
                        KEY,
                        NOBODY,
                        view -> {
                            if (looks.getAndIncrement() == 0) {
                                throw new NotInMemoryException();
                            }
                            return "cold";
                        });
        CompletableFuture<String> warm = read("warm");
        turn();
        questions.open.getFirst().complete(null);
        turn();

        assertThat(cold).isNotDone();
        assertThat(warm).isCompletedWithValue("warm");
        assertThat(longReads).hasSize(1);

        longReads.remove().run();

        assertThat(cold).isCompletedWithValue("cold");
    }

    private CompletableFuture<String> read(String answer) {
        return reads.range(KEY, NOBODY, view -> answer);
    }

    /// Runs what the loop was given until there is nothing left.
    private void turn() {
        while (!loop.isEmpty()) {
            loop.remove().run();
        }
    }

    private static final class Questions implements ReadIndex {
        final List<CompletableFuture<Void>> open = new ArrayList<>();

        @Override
        public CompletableFuture<Void> await() {
            open.add(new CompletableFuture<>());
            return open.getLast();
        }

        @Override
        public CompletableFuture<Void> confirmLeadership() {
            throw new UnsupportedOperationException();
        }
    }
}
