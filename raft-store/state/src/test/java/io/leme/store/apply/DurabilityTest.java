package io.leme.store.apply;

import static io.leme.fixtures.Eventually.eventually;
import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.GrantLease;
import io.leme.store.command.Range;
import io.leme.store.consensus.LogPosition;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.hash.StateHash;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What survives a stop, a crash and the replacement of the whole state.
final class DurabilityTest {
    @TempDir private Path root;

    @ParameterizedTest
    @EnumSource
    void everythingSurvivesAStop(BackendKind kind) {
        try (var state = open(kind)) {
            fill(state, 0, 20);
            StateHash before = state.applier().stateHash();

            state.reopen(live());

            assertThat(state.observer().calls).isEmpty();
            assertThat(state.applier().stateHash()).isEqualTo(before);
        }
    }

    /// The image of the directory at an arbitrary moment is what a crash leaves behind.
    @ParameterizedTest
    @EnumSource
    void aCrashLosesOnlyWhatTheLogReplays(BackendKind kind) throws IOException {
        try (var state = open(kind)) {
            fill(state, 0, 10);
            LogPosition flushed = state.applier().flush();
            fill(state, 10, 20);
            StateHash before = state.applier().stateHash();
            assertThat(state.applier().durable()).isEqualTo(flushed);
            assertThat(state.applier().applied().index()).isGreaterThan(flushed.index());
            Path image = root.resolve("image");
            copyWhenQuiet(live(), image);
            state.applier().close();

            state.openAfterCrash(image);

            assertThat(state.observer().calls).isNotEmpty();
            assertThat(state.applier().stateHash()).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aCheckpointReplacesAnotherMembersState(BackendKind kind) {
        try (var ahead = open(kind);
                var behind = behind(kind)) {
            fill(ahead, 0, 20);
            behind.apply(put("only here", "x"));
            Path copy = root.resolve("copy");

            LogPosition held = ahead.applier().checkpoint(copy);
            behind.applier().receive(copy);
            assertThat(behind.get("only here").count()).isOne();
            behind.applier().replace();

            assertThat(held).isEqualTo(ahead.applier().applied());
            assertThat(behind.applier().applied()).isEqualTo(held);
            assertThat(behind.applier().stateHash()).isEqualTo(ahead.applier().stateHash());
            assertThat(behind.get("only here").count()).isZero();
            assertThat(behind.observer().calls).endsWith("replaced");
            assertThat(copy).doesNotExist();
        }
    }

    @ParameterizedTest
    @EnumSource
    void anOlderStateNeverReplacesANewerOne(BackendKind kind) {
        try (var ahead = open(kind);
                var behind = behind(kind)) {
            fill(ahead, 0, 20);
            behind.apply(put("a", "1"));
            StateHash before = ahead.applier().stateHash();
            Path copy = root.resolve("copy");
            behind.applier().checkpoint(copy);

            assertThatThrownBy(() -> ahead.applier().receive(copy))
                    .isInstanceOf(IllegalArgumentException.class);

            assertThat(ahead.applier().stateHash()).isEqualTo(before);
        }
    }

    /// The log may be deleted as soon as the copy was received.
    @ParameterizedTest
    @EnumSource
    void whoCrashesBeforeACopyReplacesTheStateBeginsWithTheCopy(BackendKind kind) {
        try (var ahead = open(kind);
                var behind = behind(kind)) {
            behind.apply(put("only here", "x"));
            fill(ahead, 0, 20);
            Path copy = root.resolve("copy");
            ahead.applier().checkpoint(copy);
            behind.applier().receive(copy);
            behind.applier().close();

            try (var again = behind(kind)) {
                assertThat(again.applier().applied()).isEqualTo(ahead.applier().applied());
                assertThat(again.applier().stateHash()).isEqualTo(ahead.applier().stateHash());
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aCopyThatTheStateHasPassedIsDropped(BackendKind kind) {
        try (var ahead = open(kind);
                var behind = behind(kind)) {
            fill(ahead, 0, 5);
            Path copy = root.resolve("copy");
            ahead.applier().checkpoint(copy);
            behind.applier().receive(copy);
            fill(behind, 0, 20);
            StateHash passed = behind.applier().stateHash();
            behind.applier().close();

            try (var again = behind(kind)) {
                assertThat(again.applier().stateHash()).isEqualTo(passed);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aViewStaysAsItIsWhileTheStateMovesOn(BackendKind kind) {
        try (var state = open(kind)) {
            fill(state, 0, 5);
            try (ReadView view = state.applier().open()) {
                var before = view.range(Range.of(KeyInterval.EVERYTHING));
                long revision = view.revision();

                fill(state, 5, 30);

                assertThat(view.range(Range.of(KeyInterval.EVERYTHING))).isEqualTo(before);
                assertThat(view.revision()).isEqualTo(revision);
                assertThat(before.revision()).isEqualTo(revision);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aClosedStoreGivesNoViews(BackendKind kind) {
        var state = open(kind);
        ReadView view = state.applier().open();
        view.close();
        state.close();

        assertThatThrownBy(() -> state.applier().open()).isInstanceOf(StoreErrorException.class);
        assertThatThrownBy(() -> view.leaseKeys(1)).isInstanceOf(IllegalStateException.class);
    }

    private StateUnderTest open(BackendKind kind) {
        return new StateUnderTest(live(), kind.factory());
    }

    private Path live() {
        return root.resolve("live");
    }

    /// Puts, overwrites, deletions, leases and compactions.
    private static void fill(StateUnderTest state, int from, int to) {
        for (int i = from; i < to; i++) {
            state.apply(
                    new GrantLease(100 + i, 60),
                    put("key" + i % 7, "value " + i, i % 3 == 0 ? 100 + i : 0),
                    new DeleteRange(KeyInterval.single(Bytes.utf8("key" + (i + 3) % 7)), true));
            if (i % 8 == 5) {
                state.apply(new Compact(i));
            }
        }
    }

    /// Copies until no file came, went or grew meanwhile, because the engine compacts in the
    /// background. It only appends to its files, so such a copy is that of one moment.
    private static void copyWhenQuiet(Path from, Path to) throws IOException {
        Path source = from.resolve("current");
        Path target = Files.createDirectories(to.resolve("current"));
        eventually(
                "a copy of a quiet directory",
                () -> {
                    Map<String, Long> before = sizes(source);
                    try {
                        for (String name : sizes(target).keySet()) {
                            Files.delete(target.resolve(name));
                        }
                        for (String name : before.keySet()) {
                            Files.copy(source.resolve(name), target.resolve(name));
                        }
                    } catch (NoSuchFileException removed) {
                        return false;
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                    return sizes(source).equals(before);
                });
    }

    private static Map<String, Long> sizes(Path directory) {
        File[] files = directory.toFile().listFiles();
        assertThat(files).isNotNull();
        return Stream.of(files).collect(Collectors.toMap(File::getName, File::length));
    }

    /// Another member's state; a second call opens what the first one left.
    private StateUnderTest behind(BackendKind kind) {
        return new StateUnderTest(root.resolve("behind"), kind.factory());
    }
}
