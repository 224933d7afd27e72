package io.leme.common.rocksdb;

import io.leme.common.file.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Loads RocksDB's native library. By itself, RocksDB would unpack it into the folder for temporary
/// files, which may be mounted with `noexec`, and a killed process would leave it there. In
/// `ROCKSDB_SHAREDLIB_DIR` it would use a fixed name, and crash processes that start together.
public final class RocksLibrary {
    /// The system property with the folder into which the library is unpacked.
    private static final String WORK_DIRECTORY = "leme.native.workdir";

    private static final Logger LOG = LoggerFactory.getLogger(RocksLibrary.class);

    private RocksLibrary() {}

    /// @throws IOException when the library cannot be unpacked or loaded
    @SuppressWarnings("restricted")
    public static synchronized void load() throws IOException {
        if (RocksDB.rocksdbVersion() != null) {
            return;
        }

        try {
            System.loadLibrary(Environment.getJniLibraryName("rocksdb"));
        } catch (UnsatisfiedLinkError notUnpacked) {
            loadFromJar();
        }
        RocksDB.loadLibrary();
    }

    private static void loadFromJar() throws IOException {
        String parent = System.getenv().getOrDefault("ROCKSDB_SHAREDLIB_DIR", "");
        if (parent.isEmpty()) {
            parent = System.getProperty(WORK_DIRECTORY, System.getProperty("java.io.tmpdir"));
        }
        try {
            Path directory = Files.createTempDirectory(Path.of(parent), "leme-native-");
            try {
                NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
            } finally {
                delete(directory);
            }
        } catch (IOException | UnsatisfiedLinkError failure) {
            throw new IOException(
                    """
                    cannot load RocksDB from %s; if that folder is full, read-only or mounted with \
                    noexec, name another with LEME_JAVA_OPTS=-D%s=DIR\
                    """
                            .formatted(parent, WORK_DIRECTORY),
                    failure);
        }
    }

    private static void delete(Path directory) {
        try {
            DurableFiles.deleteTree(directory);
        } catch (UncheckedIOException inUse) {
            // NFS keeps a file while it is in use.
            LOG.debug("{} is left as it is", directory, inUse);
        }
    }
}
