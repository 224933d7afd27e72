package io.leme.launcher.process;

import io.leme.fixtures.SourceTree;
import io.leme.launcher.process.Transcript.Expected;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A command in a code block of a page, with the output that a `console` block shows below it.
///
/// Indented lines directly below a command continue it. In the output, `...` stands for anything. A
/// last line `^C` says that the command runs until it is interrupted. Ages may differ from those
/// shown.
record ShownCommand(String line, List<String> output) {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```(\\w*)\n(.*?)\n *```$");
    private static final Pattern PROMPT = Pattern.compile("(?m)^\\$ ");
    private static final Pattern AGE = Pattern.compile("(?<= {2})\\d+[sm](\\d+s)?\\b");
    private static final String INTERRUPT = "^C";

    /// @param page path from the root of the repository
    static List<ShownCommand> allOn(String page) throws IOException {
        return blocksOn(page, "console")
                .flatMap(block -> PROMPT.splitAsStream(block).skip(1))
                .map(text -> text.lines().filter(line -> !line.isBlank()).toList())
                .map(ShownCommand::of)
                .toList();
    }

    /// Returns the commands of all shell blocks, also those without prompts, and drops comments.
    static List<String> linesOn(String page) throws IOException {
        Stream<String> bare =
                blocksOn(page, "sh", "")
                        .map(block -> block.replaceAll("(?m)(^| +)# .*", ""))
                        .flatMap(Pattern.compile("\n+(?!\\s|done|})")::splitAsStream);
        return Stream.concat(allOn(page).stream().map(ShownCommand::line), bare).toList();
    }

    private static Stream<String> blocksOn(String page, String... languages) throws IOException {
        return BLOCK.matcher(Files.readString(SourceTree.path(page)))
                .results()
                .filter(block -> List.of(languages).contains(block.group(1)))
                .map(block -> block.group(2).stripIndent());
    }

    private static ShownCommand of(List<String> lines) {
        int end = 1 + (int) lines.stream().skip(1).takeWhile(line -> line.startsWith(" ")).count();
        return new ShownCommand(
                String.join("\n", lines.subList(0, end)), lines.subList(end, lines.size()));
    }

    boolean startsServer() {
        return line.matches("\\./leme (store|up)\\b.*");
    }

    boolean isInterrupted() {
        return output.contains(INTERRUPT);
    }

    int exitCode() {
        if (output.stream().anyMatch(each -> each.contains("curl: (22)"))) {
            return 22;
        }
        return !output.isEmpty() && output.getFirst().startsWith("Error") ? 1 : 0;
    }

    /// Whether the page shows this output. A server may log more after it.
    boolean shows(String printed) {
        List<String> lines = new ArrayList<>();
        for (String shown : output) {
            lines.add(AGE.matcher(shown).replaceAll("<age>"));
        }
        lines.remove(INTERRUPT);
        if (startsServer()) {
            lines.add("...");
        }
        return new Expected(0, false, lines).fits(printed);
    }
}
