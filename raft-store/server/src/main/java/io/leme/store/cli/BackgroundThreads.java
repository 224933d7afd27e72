package io.leme.store.cli;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.leme.common.process.CLibrary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets requests take the processor from the optimizing compiler, the sweep, the scrubber, long
/// reads, and RocksDB's flushes and compactions, which run for hundreds of milliseconds. Only on
/// Linux.
///
/// These threads get a nice value, which leaves them a share of a busy machine, and a long time
/// slice: from Linux 6.12 on, a thread that wakes preempts one whose slice is longer than its own.
///
/// Threads: one.
public final class BackgroundThreads {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundThreads.class);

    /// The kernel cuts the name of a thread to 15 characters.
    private static final Set<String> NAMES =
            Set.of(
                    "C2 CompilerThre",
                    "rocksdb:high",
                    "rocksdb:low",
                    "scrubber",
                    "sweep",
                    "sweep-worker",
                    "scans",
                    "sorts",
                    "transactions");

    /// A third of the weight of other threads. With less, a busy member stays unoptimized for
    /// minutes.
    private static final int ADDED_NICE = 5;

    /// Turns this off, for a seccomp filter that kills a process for `sched_setattr`.
    private static final String DISABLED = "leme.store.keepPriorities";

    private static final Duration SLICE = Duration.ofMillis(10);

    /// The number of `sched_setattr`, for which few C libraries have a function. That of
    /// `sched_getattr` is the next.
    private static final @Nullable Long SET_ATTRIBUTES =
            Map.of("amd64", 314L, "aarch64", 274L).get(System.getProperty("os.arch"));

    // The layout of `struct sched_attr`.
    private static final long ATTRIBUTES_BYTES = 48;
    private static final long NICE_AT = 16;
    private static final long SLICE_AT = 24;

    private Set<Path> seen = Set.of();

    private BackgroundThreads() {}

    /// Checks every five seconds, because the JVM starts and ends compiler threads.
    public static void start() {
        if (Boolean.getBoolean(DISABLED)
                || SET_ATTRIBUTES == null
                || !System.getProperty("os.name").equals("Linux")) {
            return;
        }
        ThreadFactory thread = Thread.ofPlatform().daemon().name("priorities").factory();
        var _ =
                Executors.newSingleThreadScheduledExecutor(thread)
                        .scheduleWithFixedDelay(
                                new BackgroundThreads()::lowerNewOnes, 2, 5, TimeUnit.SECONDS);
    }

    private void lowerNewOnes() {
        try (Stream<Path> listed = Files.list(Path.of("/proc/self/task"))) {
            Set<Path> threads = listed.collect(Collectors.toSet());
            for (Path thread : threads) {
                if (!seen.contains(thread)
                        && NAMES.contains(
                                Files.readString(thread.resolve("comm"), ISO_8859_1).strip())) {
                    lower(Long.parseLong(String.valueOf(thread.getFileName())));
                }
            }
            seen = threads;
        } catch (IOException | UncheckedIOException ended) {
            LOG.debug("cannot list the threads", ended);
        }
    }

    /// Adds to the nice value of the main thread. Where a filter refuses the calls, nothing
    /// changes.
    @SuppressWarnings("IllegalCatch") // invokeExact declares Throwable
    static void lower(long thread) {
        long call = Objects.requireNonNull(SET_ATTRIBUTES);
        try (Arena arena = Arena.ofConfined()) {
            MethodHandle syscall =
                    CLibrary.link(
                            "syscall",
                            FunctionDescriptor.of(
                                    JAVA_LONG, JAVA_LONG, JAVA_LONG, ADDRESS, JAVA_LONG, JAVA_LONG),
                            Linker.Option.firstVariadicArg(1));
            MemorySegment attributes = arena.allocate(ATTRIBUTES_BYTES, Long.BYTES);
            if ((long)
                            syscall.invokeExact(
                                    call + 1,
                                    ProcessHandle.current().pid(),
                                    attributes,
                                    ATTRIBUTES_BYTES,
                                    0L)
                    == 0) {
                attributes.set(JAVA_INT, NICE_AT, attributes.get(JAVA_INT, NICE_AT) + ADDED_NICE);
                attributes.set(JAVA_LONG, SLICE_AT, SLICE.toNanos());
                var _ = (long) syscall.invokeExact(call, thread, attributes, 0L, 0L);
            }
        } catch (Throwable unsupported) {
            LOG.debug("cannot lower the priority of a thread", unsupported);
        }
    }
}
