package io.leme.store.archive.format;

import com.github.luben.zstd.util.ZstdVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Objects;

/// The streams of zstd-jni, from a class loader of their own.
///
/// zstd-jni looks each function up among all native libraries of its class loader, in no fixed
/// order. RocksDB's library exports the same names, of another build. In one loader, a context that
/// one copy has made could be passed to the other.
final class Zstandard {
    /// One for the process, because the JVM binds a native library to a single loader.
    private static final ClassLoader LOADER =
            new URLClassLoader(
                    "zstd",
                    new URL[] {
                        ZstdVersion.class.getProtectionDomain().getCodeSource().getLocation()
                    },
                    ClassLoader.getPlatformClassLoader());

    private Zstandard() {}

    /// Loads the native library, unless that has been done.
    static void load() throws IOException {
        try {
            type("util.Native").getMethod("load").invoke(null);
        } catch (ReflectiveOperationException | LinkageError failure) {
            throw unusable(failure);
        }
    }

    static OutputStream compress(OutputStream target, int level) throws IOException {
        try {
            return (OutputStream)
                    type("ZstdOutputStreamNoFinalizer")
                            .getConstructor(OutputStream.class, int.class)
                            .newInstance(target, level);
        } catch (ReflectiveOperationException failure) {
            throw unusable(failure);
        }
    }

    static InputStream expand(InputStream source) throws IOException {
        try {
            return (InputStream)
                    type("ZstdInputStreamNoFinalizer")
                            .getConstructor(InputStream.class)
                            .newInstance(source);
        } catch (ReflectiveOperationException failure) {
            throw unusable(failure);
        }
    }

    private static Class<?> type(String name) throws ClassNotFoundException {
        return LOADER.loadClass("com.github.luben.zstd." + name);
    }

    private static IOException unusable(Throwable failure) {
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        if (cause instanceof VirtualMachineError fatal) {
            throw fatal;
        }
        return new IOException("cannot load Zstandard: " + cause.getMessage(), cause);
    }
}
