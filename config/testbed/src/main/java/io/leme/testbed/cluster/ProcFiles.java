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

    /// The first number in a [#field], or 0.
    public static long number(String text, String name) {
        return Long.parseLong(field(text, name).orElse("0").split(" ")[0]);
    }
}
