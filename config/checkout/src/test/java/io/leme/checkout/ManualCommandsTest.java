package io.leme.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.cli.CommandLine;
import io.leme.fixtures.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Parses each `leme` command of the manual, because tests can run only some of them.
class ManualCommandsTest {
    private static final Pattern WORD =
            Pattern.compile("(?:'[^'\n]*'|\"[^\"\n]*\"|[^\\s'\"`#|&;<>)])++");
    private static final Pattern COMMAND =
            Pattern.compile(
                    "(?m)(?:^ *|[`(]|\\./|bin/|\\$ |-- |kubectl )leme(?! [=/])((?: +"
                            + WORD
                            + ")++)(`?)");

    /// Matches placeholders such as `COMMAND`. A command is parsed only up to the first one.
    private static final Pattern PLACEHOLDER = Pattern.compile("\\.{3}|COMMAND|NAME|\\$\\w+_ARGS");

    @Test
    void everyCommandAndFlagOfTheManualExists() throws IOException {
        Stream<Path> others =
                Stream.of(
                                "README",
                                "ARCHITECTURE",
                                "SECURITY",
                                "bench/README",
                                "client/README",
                                "config/release/README")
                        .map(name -> SourceTree.path(name + ".md"));
        try (Stream<Path> docs = Files.walk(SourceTree.path("docs"))) {
            assertThat(Stream.concat(others, docs).filter(file -> file.toString().endsWith(".md")))
                    .allSatisfy(page -> assertThat(problemsIn(Files.readString(page))).isEmpty());
        }
    }

    @Test
    void mistakesAreFoundInProseAndInBlocks() {
        String page =
                """
                Use `leme up --nodes`, `leme snapshot` or `leme snapshot mend`.
                ./leme store --name 'a #b' \\
                  --colour red | sort --reverse
                $ leme put  # --comment
                echo 'LEME_FLAGS=--speed 3' >leme.env
                """;

        assertThat(String.join("\n", problemsIn(page)))
                .hasLineCount(4)
                .contains("no command", "flag --colour", "KEY is required", "flag --speed");
    }

    private static List<String> problemsIn(String page) {
        String text = page.replace("\\\n", "").replace("LEME_FLAGS=", "./leme up ");
        return COMMAND.matcher(text).results().flatMap(ManualCommandsTest::problemsOf).toList();
    }

    private static Stream<String> problemsOf(MatchResult command) {
        List<String> words =
                WORD.matcher(command.group(1))
                        .results()
                        .map(MatchResult::group)
                        .takeWhile(word -> !PLACEHOLDER.matcher(word).matches())
                        .toList();
        // Prose may name a command without its operands, and a flag without its value.
        boolean inProse = !command.group(2).isEmpty();
        return CommandLine.parse(CheckoutCommands.ROOT, words).problems().stream()
                .filter(problem -> !inProse || !problem.matches(".*(is required|needs a value).*"))
                .map(problem -> command.group() + ": " + problem);
    }
}
