package io.leme.bench.scale;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// The results of a run so far.
///
/// @param podBytes of the JSON of a new pod, as the server returns it
/// @param checks by their titles, in their order
/// @param finished false if the run was interrupted
public record ScaleReport(
        int podBytes, List<Findings> steps, Map<String, Findings> checks, boolean finished) {
    public boolean passed() {
        return finished
                && Stream.concat(steps.stream(), checks.values().stream())
                        .allMatch(each -> each.problems().isEmpty());
    }

    public String text() {
        var text =
                new StringBuilder(
                        String.format(
                                Locale.ROOT, "steps, with new pods of %,d bytes%n", podBytes));
        text.append(Findings.table(steps));
        checks.forEach((title, found) ->
                text.append("%s%n%s".formatted(title, Findings.table(List.of(found)))));
        String verdict =
                steps.stream()
                        .takeWhile(each -> each.problems().isEmpty())
                        .reduce((_, later) -> later)
                        .map(last ->
                                "the steps passed up to %s pods"
                                        .formatted(last.figures().get("pods")))
                        .orElse("the first step failed");
        return text.append(verdict)
                .append(finished ? "" : "; the run was interrupted")
                .append(System.lineSeparator())
                .toString();
    }
}
