package io.leme.store.archive.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.junit.jupiter.api.Test;

final class ZstandardTest {
    @Test
    void sharesNoClassLoaderWithRocksDb() throws IOException {
        try (OutputStream out = Zstandard.compress(OutputStream.nullOutputStream(), 1);
                InputStream in = Zstandard.expand(InputStream.nullInputStream())) {
            ClassLoader loader = out.getClass().getClassLoader();

            assertThat(in.getClass().getClassLoader()).isSameAs(loader);
            assertThatThrownBy(() -> loader.loadClass("org.rocksdb.RocksDB"))
                    .isInstanceOf(ClassNotFoundException.class);
        }
    }
}
