package io.leme.launcher.process.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.launcher.process.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The list in `differences.txt`.
///
/// @param patterns of facts, as in the expected lines of a [Transcript]
record ExplainedDifferences(List<String> patterns) {
    static ExplainedDifferences read() throws IOException {
        String text = Files.readString(UpWithNodes.resource("differences.txt"));
        assertThat(text.split("\n\n+", -1))
                .as("each paragraph begins with its explanation")
                .allMatch(paragraph -> paragraph.startsWith("# "));
        return new ExplainedDifferences(
                text.lines().filter(line -> !line.isEmpty() && !line.startsWith("#")).toList());
    }

    /// The facts that only one side has, and that the list does not explain.
    List<String> violations(Set<String> builtIn, Set<String> real) {
        return Stream.concat(
                        unexplained(builtIn, real).map(fact -> fact + " (only built-in)"),
                        unexplained(real, builtIn).map(fact -> fact + " (only real)"))
                .sorted()
                .toList();
    }

    private Stream<String> unexplained(Set<String> facts, Set<String> others) {
        return facts.stream().filter(fact -> !others.contains(fact) && !explains(fact));
    }

    private boolean explains(String fact) {
        return patterns.stream().anyMatch(each -> Transcript.Expected.of(List.of(each)).fits(fact));
    }
}
