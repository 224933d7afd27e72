package io.leme.store.mvcc;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.BackendKind;
import io.leme.store.apply.StateRestore;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Compact;
import io.leme.store.command.Put;
import io.leme.store.mvcc.revision.RevisionStamp;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.Backend;
import io.leme.store.storage.files.StateDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StampsTest {
    @TempDir private Path root;

    @Test
    void aStateWithoutStampsHasNone() {
        try (var state = open()) {
            assertSearches(state, List.of());
            state.apply(put("a", "1"), put("a", "2"));
            assertSearches(state, List.of());
        }
    }

    @Test
    void searchesPassOldRevisionsAndEndAtTheCompaction() {
        try (var state = open()) {
            state.apply(put("a", "1"), put("a", "2"), put("a", "3"));
            state.useStamps();
            List<RevisionStamp> stamps = write(state, 10);
            assertSearches(state, stamps);

            state.apply(new Compact(3));
            assertSearches(state, stamps);
            state.apply(new Compact(stamps.get(7).revision()));
            assertSearches(state, stamps.subList(7, stamps.size()));
            state.applier().compactionCompleted().join();
            state.reopen(root);
            assertSearches(state, stamps.subList(7, stamps.size()));
        }
    }

    @Test
    void searchesPassTheNumbersThatARestoreHasSkipped() {
        List<RevisionStamp> stamps = new ArrayList<>();
        try (var state = open()) {
            state.useStamps();
            stamps.addAll(write(state, 10));
        }
        try (Backend closed = BackendKind.HEAP.factory().open(new StateDirectory(root).current())) {
            new StateRestore(1_000, false).run(closed);
        }

        try (var state = open()) {
            assertSearches(state, stamps);
            // The restored state counts as the first entries of the log.
            state.apply();
            state.apply();
            stamps.addAll(write(state, 100));
            assertSearches(state, stamps);
        }
    }

    private StateUnderTest open() {
        return new StateUnderTest(root, BackendKind.HEAP.factory());
    }

    /// Writes ten entries of two revisions each, 3 ms apart, and returns the stamps that they
    /// should get.
    private static List<RevisionStamp> write(StateUnderTest state, long firstMillis) {
        List<RevisionStamp> stamps = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            StatePosition before = state.applier().position();
            long time = firstMillis + 3L * i;
            CommandAuthor author = CommandAuthor.ofStoreUser("user " + i);
            long bytes = 64L + "key".length() + i + author.encoded().length();
            Put put = put("key", "v".repeat(i));
            state.applyAt(time, author, put, put);
            stamps.add(
                    new RevisionStamp(
                            before.revision() + 1, time, author, before.historyBytes() + bytes));
            stamps.add(
                    new RevisionStamp(
                            before.revision() + 2,
                            time,
                            author,
                            before.historyBytes() + 2 * bytes));
        }
        return stamps;
    }

    private static void assertSearches(StateUnderTest state, List<RevisionStamp> kept) {
        try (ReadView view = state.applier().open()) {
            var stamps = new Stamps(view);
            assertThat(
                            LongStream.rangeClosed(-1, view.revision() + 1)
                                    .mapToObj(stamps::of)
                                    .flatMap(Optional::stream))
                    .containsExactlyElementsOf(kept);
            assertThat(stamps.oldest()).isEqualTo(kept.stream().findFirst());
            assertThat(stamps.newest())
                    .isEqualTo(last(kept, RevisionStamp::revision, Long.MAX_VALUE));
            for (long time = 0; time < 140; time++) {
                assertThat(stamps.atTime(time))
                        .isEqualTo(last(kept, RevisionStamp::timeMillis, time));
            }
            for (RevisionStamp stamp : kept) {
                long less = stamp.historyBytes() - 1;
                assertThat(stamps.atHistoryBytes(less + 1)).contains(stamp);
                assertThat(stamps.atHistoryBytes(less))
                        .isEqualTo(last(kept, RevisionStamp::historyBytes, less));
            }
        }
    }

    private static Optional<RevisionStamp> last(
            List<RevisionStamp> stamps, ToLongFunction<RevisionStamp> field, long max) {
        return stamps.reversed().stream()
                .filter(stamp -> field.applyAsLong(stamp) <= max)
                .findFirst();
    }
}
