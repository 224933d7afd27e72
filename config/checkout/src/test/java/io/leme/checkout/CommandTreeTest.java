package io.leme.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.command.HelpMain;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.CommandSpec;
import io.leme.common.cli.CommandTree;
import io.leme.common.cli.FlagSpec;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommandTreeTest {
    private static final List<CommandSpec> COMMANDS = CheckoutCommands.ROOT.tree().skip(1).toList();

    @Test
    void theOverviewFitsAScreen() {
        assertThat(answer("help", 0).lines())
                .hasSizeLessThanOrEqualTo(24)
                .allMatch(line -> line.length() <= 80);
        assertThat(answer("--help-all", 0)).contains("\n  kv ").doesNotContain("\n  put ");
        assertThat(answer("help put", 0)).startsWith("Usage: leme put KEY").contains("--ttl");
        assertThat(answer("--help", 0)).isEqualTo(answer("help", 0));
        assertThat(answer("--help-all", 0)).contains("LEME_JAVA_OPTS", "\n  dist ");
    }

    @Test
    void helpHasAnExampleAndFewFlagsAndHelpAllHasTheRest() {
        assertThat(COMMANDS)
                .allSatisfy(command -> {
                    String help = answer("help " + command.name(), 0);
                    String all = answer("help " + command.name() + " --help-all", 0);
                    if (!command.name().equals("help")) {
                        assertThat(answer(command.name() + " --help", 0)).isEqualTo(help);
                    }
                    assertThat(help)
                            .startsWith("Usage: leme " + command.name())
                            .contains("Examples:");
                    assertThat(help.lines().filter(line -> line.startsWith("  -")))
                            .hasSizeLessThanOrEqualTo(14);
                    assertThat(all.lines()).allMatch(line -> line.length() <= 80);
                    assertThat(command.visibleFlags()).allMatch(flag -> all.contains(flag.usage()));
                });
        assertThat(answer("up --help-all", 0)).doesNotContain("--gateway-port");
    }

    @Test
    void everyExampleParses() {
        for (CommandSpec command : COMMANDS) {
            for (String example : command.examples()) {
                List<String> words =
                        List.of(
                                example.replaceAll("'.*?'|\".*?\"", "x")
                                        .split(" [>#|]|  ")[0]
                                        .split(" "));
                if (words.getFirst().endsWith("leme")) {
                    assertThat(
                                    CommandLine.parse(
                                                    CheckoutCommands.ROOT,
                                                    words.subList(1, words.size()))
                                            .problems())
                            .as(example)
                            .isEmpty();
                }
            }
        }
    }

    @Test
    void namesAreWellFormedUniqueAndCanonical() {
        for (CommandSpec command : COMMANDS) {
            assertThat(command.flags().stream().flatMap(flag -> flag.names().stream()))
                    .as(command.name())
                    .doesNotHaveDuplicates()
                    .allMatch(name -> name.matches("-\\w|--[a-z0-9-]+"));
            assertThat(command.visibleFlags())
                    .map(FlagSpec::name)
                    .doesNotContain(
                            "--endpoint",
                            "--against",
                            "--write-out",
                            "--directory",
                            "--seconds",
                            "--to",
                            "--archive",
                            "--gateway-port",
                            "--port",
                            "--listen");
        }
    }

    @Test
    void aMistypedCommandGetsASuggestion() {
        assertThat(answer("stoer", 1))
                .startsWith("leme: there is no command 'stoer'; did you mean 'store'?\n");
        assertThat(answer("help stoer", 1)).contains("'store'");
        assertThat(answer("snapshot svae --help", 2))
                .contains("'snapshot svae'; did you mean 'save'?");
        assertThat(answer("up --node 3", 2)).contains("did you mean '--nodes'?");
        assertThat(answer("xyzzy", 1)).doesNotContain("did you mean");
        assertThat(answer("completion csh", 2)).contains("bash, zsh and fish");
    }

    @Test
    void otherLinesAreLeftToTheirCommands() {
        assertThat(answer("store --pre-vote", -1) + answer("snapshot @file", -1)).isEmpty();
    }

    @Test
    void thePluginAndAReleaseListOnlyTheirCommands() {
        assertThat(answer(HelpMain.PLUGIN, "help", 0))
                .contains("Usage: kubectl leme", "  undo ")
                .doesNotContain("  up ");
        assertThat(answer(HelpMain.RELEASE, "help", 0)).doesNotContain("checkout");
    }

    /// @param exitCode -1 if the command has to be run
    static String answer(String words, int exitCode) {
        return answer(CheckoutCommands.TREE, words, exitCode);
    }

    private static String answer(CommandTree tree, String words, int exitCode) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        assertThat(tree.answer(List.of(words.split(" ")), out, out).orElse(-1))
                .as(words)
                .isEqualTo(exitCode);
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
