package io.leme.common.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandLineTest {
    private static final String FLAGS =
            """
            --secure-port --gateway-port --port N  Port.
            --nodes N  Count.
            --data-dir DIR  Folder.
            --proxy  Switch.
            --dry-run  Switch.
            -y --yes  Switch.
            -A --all-namespaces  Switch.
            -n --namespace NAME  Name.
            -l --selector LABELS  Labels.
            """;
    private static final CommandSpec ROOT =
            new CommandSpec(
                    "",
                    "",
                    "",
                    StoreCommands.STORE,
                    StoreCommands.SNAPSHOT,
                    StoreCommands.IMPORT,
                    new CommandSpec("up", "A server", FLAGS + "-v --v N  Level."),
                    new CommandSpec("put KEY [VALUE]", "A writer", ""),
                    new CommandSpec("undo [NAME...]", "A client", FLAGS));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "store --name a|--name[a] []",
                "store -name=a=b|--name[a=b] []",
                "store --name=|--name[] []",
                "store -- -name --name|--name[--name] []",
                "store --auto-tls=false -auto-tls|--auto-tls[false, true] []",
                "up -v4 -v=5 -v 6 --v 7|--v[4, 5, 6, 7] []",
                "up --gateway-port 1|--secure-port[1] []",
                "undo a -ynweb b|--yes[true] --namespace[web] [a, b]",
                "undo -Ay=false|--all-namespaces[true] --yes[false] []",
                "undo -lapp=web -- -A|--selector[app=web] [-A]",
                "snapshot status -w json -|--output[json] [-]"
            })
    void readsTheSyntaxOfGo(String words, String expected) {
        CommandLine line = parse(words).check();
        String flags =
                line.given().stream()
                        .map(flag -> flag + line.all(flag) + " ")
                        .collect(Collectors.joining());
        assertThat(flags + line.operands()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "up --node 3|unknown flag --node; did you mean '--nodes'?",
                "up --data=a|unknown flag --data; did you mean '--data-dir'?",
                "store -hartbeat 1 --name|unknown flag --hartbeat; --name needs a value",
                "store --xyz --name|unknown flag --xyz; --name needs a value",
                "store --xyz=1 a|unknown flag --xyz; 'a' is not a valid flag",
                "store --auto-tls false|'false' is not a valid flag",
                "undo -n --dry-run|-n needs a value",
                "undo -x|unknown flag -x",
                "undo -=|unknown flag --",
                "snapshot save|FILE is required",
                "import|a command is required: etcd-snapshot"
            })
    void reportsMistakes(String words, String message) {
        assertThat(parse(words).help("leme")).isEmpty();
        assertThatThrownBy(parse(words)::check)
                .isInstanceOf(UsageException.class)
                .hasMessage(message);
    }

    @Test
    void invalidValuesAreCollectedUntilTheCheckAndThrownAfterIt() {
        CommandLine line = parse("up --port=x --proxy=");
        assertThat(line.number("--secure-port")).isZero();
        assertThat(line.isOn("--proxy")).isFalse();
        assertThat(line.problems())
                .containsExactly(
                        "--port: x is not a number", "--proxy:  is neither true nor false");
        CommandLine checked = parse("up --nodes=-1").check();
        assertThatThrownBy(() -> checked.count("--nodes"))
                .hasMessage("--nodes can not be negative");
        assertThatThrownBy(() -> checked.text("--port")).isInstanceOf(IllegalStateException.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "up --nodes=3~|--nodes[3] []",
                "up --nodes 3~ --proxy~|--nodes[3] --proxy[true] []",
                "up --proxy ~|--proxy[true] []",
                "undo -nweb~ a~|--namespace[web] [a]",
                "snapshot save~ file~|[file]",
                "undo -- a~|[a~]",
                "put key~ value~|[key, value~]"
            })
    void theCarriageReturnOfAScriptWithCrlfIsDroppedExceptFromData(String words, String expected) {
        readsTheSyntaxOfGo(words.replace('~', '\r'), expected.replace('~', '\r'));
    }

    @Test
    void aDirectoryThatSuchAScriptHasCreatedIsStillFound(@TempDir Path folder) throws IOException {
        Path data = Files.createDirectory(folder.resolve("data\r"));

        assertThat(parse("up --data-dir=" + data).path("--data-dir")).contains(data);
        assertThat(parse("up --data-dir " + data).path("--data-dir")).contains(data);
    }

    @Test
    void aMessageShowsTheCharactersThatMakeAValueInvalid() {
        Map.of("\u00a0", "true\\u00a0", "\u200b", "true\\u200b", " ", "'true '", "\t", "'true\\t'")
                .forEach((suffix, shown) -> {
                    CommandLine line =
                            CommandLine.parse(ROOT, List.of("up", "--proxy=true" + suffix));
                    line.isOn("--proxy");
                    assertThat(new UsageException(line.problems()).report("leme up"))
                            .contains("--proxy: " + shown + " is neither");
                });
    }

    @Test
    void aToolReadsArgumentFilesAndPassesOnUnknownFlags(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("words");
        Files.writeString(file, "# comment\n'a b' -Dx=y '@" + file + "'");
        List<String> operands = new ArrayList<>();
        int code =
                CommandLine.run(
                        new CommandSpec("tool [-FLAG...]", "", ""),
                        List.of("@" + file, "@@c", "@absent", "-V"),
                        line -> operands.addAll(line.operands()) ? 7 : 0);
        assertThat(code).isEqualTo(7);
        assertThat(operands).containsExactly("a b", "-Dx=y", "@c", "@absent", "-V");
    }

    private static CommandLine parse(String words) {
        return CommandLine.parse(ROOT, List.of(words.split(" ")));
    }
}
