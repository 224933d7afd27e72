package io.leme.store.ratis.log;

import io.leme.common.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A file of the log, with the entries that its name promises.
///
/// @param last empty for the open segment
record Segment(Path file, long first, OptionalLong last) {
    private static final Pattern NAME = Pattern.compile("log_(?:inprogress_(\\d+)|(\\d+)-(\\d+))");

    /// The segments in a directory, which need not exist, in the order of their entries.
    static List<Segment> in(Path directory) throws IOException {
        return children(directory).stream()
                .flatMap(Segment::of)
                .sorted(Comparator.comparingLong(Segment::first))
                .toList();
    }

    /// The name of this segment when it is closed with entry `index`.
    Path closedAt(long index) {
        return file.resolveSibling("log_" + first + "-" + index);
    }

    static Stream<Segment> of(Path file) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        if (!name.matches()) {
            return Stream.empty();
        }
        return Stream.of(
                name.group(1) != null
                        ? new Segment(file, Long.parseLong(name.group(1)), OptionalLong.empty())
                        : new Segment(
                                file,
                                Long.parseLong(name.group(2)),
                                OptionalLong.of(Long.parseLong(name.group(3)))));
    }

    /// None if it is no directory.
    static List<Path> children(Path directory) throws IOException {
        return Files.isDirectory(directory) ? DurableFiles.children(directory) : List.of();
    }
}
