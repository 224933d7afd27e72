package io.leme.testbed.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads the `/proc` file system of Linux. A missing file is treated as empty, because a process
/// can exit at any time, and other systems have no `/proc`.
public final class ProcFiles {
    private static final Path ROOT = Path.of("/proc");

    /// Linux reports CPU time in hundredths of a second on all platforms.
    private static final double TICKS_PER_SECOND = 100.0;

    private static final int USER_TICKS_FIELD = 11;

    private ProcFiles() {}

    /// @param file relative to `/proc`, or absolute
    public static String read(String file) {
        try {
            return Files.readString(ROOT.resolve(file));
        } catch (IOException _) {
            return "";
        }
    }

    public static List<Path> list(String directory) {
        try (Stream<Path> entries = Files.list(ROOT.resolve(directory))) {
            return entries.toList();
        } catch (IOException | UncheckedIOException _) {
            return List.of();
        }
    }

    /// The value of the first line of the form `NAME: VALUE`.
    public static Optional<String> field(String text, String name) {
        return text.lines()
                .filter(line -> line.startsWith(name))
                .map(line -> line.substring(line.indexOf(':') + 1).strip())
                .findFirst();
    }

    /// The sum of user and kernel time in a file `stat`. Counts the fields after the program name,
    /// because the name is in parentheses and may contain blanks.
    static double cpuSeconds(String stat) {
        return Stream.of(stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1))
                        .skip(USER_TICKS_FIELD)
                        .limit(2)
                        .mapToLong(Long::parseLong)
                        .sum()
                / TICKS_PER_SECOND;
    }

    /// The first number in a [#field], or 0.
    public static long number(String text, String name) {
        return Long.parseLong(field(text, name).orElse("0").split(" ")[0]);
    }
}
