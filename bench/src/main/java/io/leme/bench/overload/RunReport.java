package io.leme.bench.overload;

import io.leme.testbed.report.TextTable;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The result of a run.
///
/// @param rows of a table, the heading first
/// @param problems empty if the server held
public record RunReport(List<List<String>> rows, List<String> notes, List<String> problems) {
    public String text() {
        return TextTable.layOut(rows)
                + Stream.concat(notes.stream(), problems.stream().map(problem -> "! " + problem))
                        .map("%s%n"::formatted)
                        .collect(Collectors.joining());
    }
}
