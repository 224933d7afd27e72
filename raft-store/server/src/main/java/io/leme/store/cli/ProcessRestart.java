package io.leme.store.cli;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.leme.common.process.CLibrary;
import io.leme.common.process.LogQueue;
import io.leme.store.base.Ticker;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts this program again in the same process, so that a member is repaired also where nothing
/// supervises it. For its files that is a crash and a start. Needs Linux 5.11.
public final class ProcessRestart {

    /// Has the number of restarts in a row that each came within [#SHORT_RUN] of the last one.
    private static final String COUNT = "LEME_QUICK_RESTARTS";

    private static final int MAX_QUICK_RESTARTS = 3;
    private static final Duration SHORT_RUN = Duration.ofMinutes(10);

    /// The number of `close_range` on all architectures, for which few C libraries have a function.
    private static final long CLOSE_RANGE = 436;

    private static final long CLOSE_RANGE_CLOEXEC = 4;
    private static final long FIRST_OWN_DESCRIPTOR = 3;

    private final long startNanos = Ticker.SYSTEM.nanos();
    private final CompletableFuture<Void> requested = new CompletableFuture<>();
    private final CompletableFuture<Void> failed;

    /// Called by the main thread. The new program inherits the priority of the thread that starts
    /// it, and damage is often found by one of the [BackgroundThreads].
    public ProcessRestart() {
        failed =
                CompletableFuture.runAsync(
                        this::awaitRequest, Thread.ofPlatform().daemon().name("restart")::start);
    }

    /// Returns only if the program was not started again.
    public void attempt() {
        requested.complete(null);
        failed.join();
    }

    @SuppressWarnings("IllegalCatch") // invokeExact declares Throwable
    private void awaitRequest() {
        requested.join();
        Logger log = LoggerFactory.getLogger(ProcessRestart.class);
        try {
            boolean quick = Ticker.SYSTEM.nanos() - startNanos < SHORT_RUN.toNanos();
            int count = quick ? Integer.parseInt(System.getenv().getOrDefault(COUNT, "0")) : 0;
            if (count < MAX_QUICK_RESTARTS) {
                List<String> environment = wordsOf("environ");
                environment.removeIf(variable -> variable.startsWith(COUNT + "="));
                environment.add(COUNT + "=" + (count + 1));
                log.warn("restarting to repair the damage");
                LogQueue.flush();
                execute(wordsOf("cmdline"), environment);
            }
        } catch (Throwable unsupported) {
            log.debug("cannot restart the process", unsupported);
        }
    }

    /// With one character for each byte, because the words may be in any encoding.
    private static List<String> wordsOf(String file) throws IOException {
        String text = Files.readString(Path.of("/proc/self", file), ISO_8859_1);
        List<String> words = new ArrayList<>(List.of(text.split("\0", -1)));
        words.removeLast();
        return words;
    }

    private static void execute(List<String> arguments, List<String> environment) throws Throwable {
        MethodHandle syscall =
                CLibrary.link(
                        "syscall",
                        FunctionDescriptor.of(
                                JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                        Linker.Option.firstVariadicArg(1));
        MethodHandle execve =
                CLibrary.link("execve", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS));
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment program =
                    arena.allocateFrom(System.getProperty("java.home") + "/bin/java");
            MemorySegment argv = array(arguments, arena);
            MemorySegment envp = array(environment, arena);
            // Ports and locks would otherwise stay taken.
            if ((long)
                            syscall.invokeExact(
                                    CLOSE_RANGE, FIRST_OWN_DESCRIPTOR, -1L, CLOSE_RANGE_CLOEXEC)
                    == 0) {
                var _ = (int) execve.invokeExact(program, argv, envp);
            }
        }
    }

    private static MemorySegment array(List<String> words, Arena arena) {
        MemorySegment pointers = arena.allocate(ADDRESS, words.size() + 1L);
        for (int i = 0; i < words.size(); i++) {
            pointers.setAtIndex(ADDRESS, i, arena.allocateFrom(words.get(i), ISO_8859_1));
        }
        return pointers;
    }
}
