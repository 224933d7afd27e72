package io.leme.store.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Put;
import io.leme.store.storage.Backend;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DefragmentationTest {
    private static final int KEYS = 8;
    private static final int VALUE_BYTES = 1 << 20;

    private final List<Long> bytesAfterFlushes = new ArrayList<>();

    /// A full disk has no room for them, and the flush would fail.
    @Test
    void compactedValuesThatAreInMemoryOnlyAreNotWritten(@TempDir Path root) {
        var random = new Random(1);
        try (var state = new StateUnderTest(root, this::openMeasured)) {
            for (int i = 0; i < KEYS; i++) {
                byte[] value = new byte[VALUE_BYTES];
                random.nextBytes(value);
                state.apply(
                        new Put(Bytes.utf8("k" + i), Bytes.wrap(value), 0, false, false, false));
            }
            state.apply(new DeleteRange(KeyInterval.EVERYTHING, false));
            state.apply(new Compact(KEYS + 2));
            bytesAfterFlushes.clear();

            state.applier().defragment();

            assertThat(bytesAfterFlushes).singleElement().matches(bytes -> bytes < VALUE_BYTES);
        }
    }

    private Backend openMeasured(Path directory) {
        Backend engine = BackendKind.ROCKSDB.factory().open(directory);
        InvocationHandler measuring =
                (_, method, arguments) -> {
                    Object result = method.invoke(engine, arguments);
                    if (method.getName().equals("flush")) {
                        bytesAfterFlushes.add(engine.sizeBytes());
                    }
                    return result;
                };
        return (Backend)
                Proxy.newProxyInstance(
                        Backend.class.getClassLoader(), new Class<?>[] {Backend.class}, measuring);
    }
}
