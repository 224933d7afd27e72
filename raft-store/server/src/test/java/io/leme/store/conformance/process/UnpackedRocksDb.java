package io.leme.store.conformance.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.rocksdb.util.Environment;

/// RocksDB's native library, which each member would otherwise unpack at each of its starts.
final class UnpackedRocksDb {
    static final boolean IS_MUSL = Environment.isMuslLibc();
    static final Path DIRECTORY = unpack();

    private UnpackedRocksDb() {}

    private static Path unpack() {
        Path directory = Path.of("target", "conformance", "native-" + JvmNumber.get());
        String name = Environment.getJniLibraryFileName("rocksdb");
        try (InputStream library = Environment.class.getResourceAsStream("/" + name)) {
            Files.copy(
                    library,
                    Files.createDirectories(directory).resolve(name),
                    StandardCopyOption.REPLACE_EXISTING);
            return directory.toAbsolutePath();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
