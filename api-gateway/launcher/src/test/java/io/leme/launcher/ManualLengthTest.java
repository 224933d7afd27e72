package io.leme.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Counts the words of the manual as `wc -w` does, without the tables that tests write.
class ManualLengthTest {
    private static final Pattern GENERATED_TABLE =
            Pattern.compile(
                    "(?m)^\\| (flag|own flag|ignored flag|flag of the gateway|no effect|refused"
                            + "|difference from an older etcd) \\|.*(\\R\\|.*)++");

    @Test
    void manualHasAtMostFiftyThousandHandwrittenWords() throws IOException {
        long words = 0;
        for (String part : List.of("README.md", "SECURITY.md", "bench/README.md", "docs")) {
            try (Stream<Path> files = Files.walk(SourceTree.ROOT.resolve(part))) {
                for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
                    words += handwrittenWords(Files.readString(page));
                }
            }
        }
        assertThat(words).isBetween(1L, 50_000L);
    }

    @Test
    void onlyGeneratedTablesAreLeftOut() {
        assertThat(handwrittenWords("One\n| flag |\n| --a |\n\n| other |\n")).isEqualTo(4);
    }

    private static long handwrittenWords(String page) {
        String text = GENERATED_TABLE.matcher(page).replaceAll("");
        return Pattern.compile("\\S+").matcher(text).results().count();
    }
}
