package io.leme.gateway.node.stream;

import io.leme.gateway.codec.GoDuration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A line of a container's log.
///
/// @param text without the line's end
record LogLine(Instant time, String text) {
    private static final Pattern DELAYED = Pattern.compile("\\+(\\S+) (.*)");

    /// All lines that a run will write. A line that begins with `+DURATION ` is written so long
    /// after the start, and any other with the line before it.
    static List<LogLine> of(PodContainer container, Instant started) {
        String script =
                container
                        .annotation("logs")
                        .map(StreamAnnotation::text)
                        .orElseGet(() ->
                                "Started simulated container %s with image %s"
                                        .formatted(
                                                container.name(),
                                                container.spec().path("image").asText("")));
        List<LogLine> lines = new ArrayList<>();
        for (String line : script.lines().toList()) {
            Instant earliest = lines.isEmpty() ? started : lines.getLast().time;
            Matcher parts = DELAYED.matcher(line);
            Optional<Instant> time =
                    parts.matches()
                            ? GoDuration.parse(parts.group(1)).map(started::plus)
                            : Optional.empty();
            lines.add(
                    new LogLine(
                            time.filter(earliest::isBefore).orElse(earliest),
                            time.isPresent() ? parts.group(2) : line));
        }
        return lines;
    }
}
