package io.leme.store.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.KeyInterval;
import io.leme.store.command.Command;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.error.StoreError;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class ManyKeysTest {
    private static final int KEYS = 150_000;

    @TempDir private Path directory;

    /// Of a megabyte of keys, more than a hundred would be held until they are gone.
    @Test
    void whatIsHeldForSmallKeysCounts() {
        Command[] puts = new Command[KEYS];
        for (int i = 0; i < KEYS; i++) {
            puts[i] = StateUnderTest.put("key" + i, "");
        }
        try (var state = new StateUnderTest(directory, BackendKind.HEAP.factory())) {
            state.apply(puts);

            assertThat(state.apply(new DeleteRange(KeyInterval.EVERYTHING, false)))
                    .containsExactly(new Result.Rejected(StoreError.TOO_MUCH_AT_ONCE));
            assertThat(state.range(Range.of(KeyInterval.EVERYTHING)).count()).isEqualTo(KEYS);
        }
    }
}
