package io.leme.testbed.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The time of day of one member, shifted by libfaketime. Its monotonic clock stays right, as when
/// a clock is set. Go programs don't ask the C library for the time, so this is no use for etcd.
public final class ShiftedClock {
    private static final List<String> FOLDERS =
            List.of(
                    "/usr/lib/x86_64-linux-gnu",
                    "/usr/lib/aarch64-linux-gnu",
                    "/usr/lib64",
                    "/usr/lib",
                    "/usr/local/lib");

    private final Path file;

    ShiftedClock(Path file) throws IOException {
        this.file = file;
        shift(Duration.ZERO);
    }

    public static boolean isAvailable() {
        return library().isPresent();
    }

    private static Optional<Path> library() {
        return FOLDERS.stream()
                .map(folder -> Path.of(folder, "faketime", "libfaketime.so.1"))
                .filter(Files::exists)
                .findFirst();
    }

    /// Sets the difference from the real time, which the member sees within a second.
    public void shift(Duration offset) throws IOException {
        Path written = Path.of(file + ".new");
        Files.writeString(written, "%+d\n".formatted(offset.toSeconds()));
        Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /// Variables for `env`.
    List<String> environment() {
        return List.of(
                "LD_PRELOAD=" + library().orElseThrow(),
                "FAKETIME_TIMESTAMP_FILE=" + file,
                "FAKETIME_CACHE_DURATION=1",
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0",
                "NO_FAKE_STAT=1");
    }
}
