package io.leme.store.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.leme.store.base.Bytes;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A state says how its rows are laid out.
class StateFormatTest {
    private static final Bytes KEY = Bytes.utf8("format");

    @TempDir Path directory;
    private Backend state;

    @BeforeEach
    void openAnEmptyState() {
        state = HeapBackend.open(directory.resolve("state"));
    }

    @Test
    void aNewStateIsMarked() {
        StateFormat.checkAndWrite(state);

        assertThat(state.get(Table.META, KEY)).isEqualTo(Bytes.wrap(new byte[] {1}));
        StateFormat.check(state);
    }

    @Test
    void aKnownFormatIsNotLookedUpAndCanBeRaised() {
        var rows = new IndexedBatch(StateFormat.known(state, 2), state.newBatch());
        assertThat(StateFormat.of(rows)).isEqualTo(2);
        assertThat(rows.get(Table.LIVE, KEY)).as("a user's key of that name").isNull();

        StateFormat.raise(rows, 3);

        assertThat(StateFormat.of(rows)).isEqualTo(3);
    }

    @Test
    void aStateOfALaterVersionIsRefused() {
        Batch batch = state.newBatch();
        batch.put(Table.META, KEY, Bytes.wrap(new byte[] {9}));
        state.write(batch);

        assertThatExceptionOfType(UnknownFormatException.class)
                .isThrownBy(() -> StateFormat.checkAndWrite(state))
                .withMessageContaining("format 9");
    }
}
