package io.leme.store.mvcc.range;

import static io.leme.store.apply.StateUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.BackendKind;
import io.leme.store.apply.StateUnderTest;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.ReadView;
import io.leme.store.storage.CancellableReader;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LastEventTest {
    @Test
    void theLastEventOfARevisionCostsOneRow(@TempDir Path root) {
        try (var state = new StateUnderTest(root, BackendKind.HEAP.factory())) {
            state.apply(
                    put("a", ""),
                    put("b", ""),
                    new DeleteRange(KeyInterval.EVERYTHING, false),
                    put("c", ""));
            try (ReadView view = state.applier().open()) {
                var rows = new AtomicInteger();
                var keys = new KeyReader(new CancellableReader(view.rows(), rows::incrementAndGet));
                var deleted = new VersionedKeyValue(Bytes.utf8("b"), Bytes.EMPTY, 0, 4, 0, 0);

                assertThat(keys.lastEventOf(4)).isEqualTo(new KeyVersion(deleted, 1, true));
                assertThat(rows).hasValue(1);
                assertThat(keys.lastEventOf(1)).isNull();
            }
        }
    }
}
