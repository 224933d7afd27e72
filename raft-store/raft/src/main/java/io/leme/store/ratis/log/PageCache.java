package io.leme.store.ratis.log;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.leme.common.process.CLibrary;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Removes files from the kernel's page cache on 64-bit Linux, for which the JDK has no call.
final class PageCache {
    private static final Logger LOG = LoggerFactory.getLogger(PageCache.class);
    private static final int READ_ONLY_CLOSE_ON_EXEC = 0x80000;
    private static final int POSIX_FADV_DONTNEED = 4;

    private PageCache() {}

    /// Does nothing on other systems, or if the file is gone. Pages that are not on disk yet stay.
    ///
    /// @return whether the kernel has accepted the advice
    @SuppressWarnings("IllegalCatch") // invokeExact declares Throwable
    static boolean evict(Path file) {
        if (!System.getProperty("os.name").equals("Linux")) {
            return false;
        }
        try (Arena arena = Arena.ofConfined()) {
            int descriptor =
                    (int)
                            Libc.OPEN.invokeExact(
                                    arena.allocateFrom(file.toString()), READ_ONLY_CLOSE_ON_EXEC);
            if (descriptor >= 0) {
                int error = (int) Libc.ADVISE.invokeExact(descriptor, 0L, 0L, POSIX_FADV_DONTNEED);
                var _ = (int) Libc.CLOSE.invokeExact(descriptor);
                return error == 0;
            }
        } catch (Throwable unsupported) {
            LOG.debug("cannot evict {} from the page cache", file, unsupported);
        }
        return false;
    }

    /// Holds the C functions, so that they are linked at the first eviction and not at startup.
    private static final class Libc {
        static final MethodHandle OPEN = link("open", ADDRESS, JAVA_INT);
        static final MethodHandle ADVISE =
                link("posix_fadvise", JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT);
        static final MethodHandle CLOSE = link("close", JAVA_INT);

        private static MethodHandle link(String name, MemoryLayout... parameters) {
            return CLibrary.link(name, FunctionDescriptor.of(JAVA_INT, parameters));
        }
    }
}
