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

    /// All lines that a run will write: those of the annotation, else those of the container's
    /// command, else one about its start.
    static List<LogLine> of(PodContainer container, Instant started) {
        Optional<StreamAnnotation> annotation = container.annotation("logs");
        if (annotation.isPresent()) {
            return parse(annotation.get().text(), started);
        }
        List<LogLine> printed = CommandLog.of(container, started);
        String image = container.spec().path("image").asText("");
        String start = "Started simulated container " + container.name() + " with image " + image;
        return printed.isEmpty() ? List.of(new LogLine(started, start)) : printed;
    }

    /// A line that begins with `+DURATION ` is written so long after the start, and any other with
    /// the line before it.
    private static List<LogLine> parse(String script, Instant started) {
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
