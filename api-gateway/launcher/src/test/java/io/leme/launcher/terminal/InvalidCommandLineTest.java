package io.leme.launcher.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.cli.UsageException;
import io.leme.launcher.terminal.TestTerminal.Printed;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An invalid command line has its own exit code, and is found before any connection is made.
class InvalidCommandLineTest {
    @TempDir Path folder;

    @ParameterizedTest
    @CsvSource({
        "get k --at yesterdy, --at:",
        "get k --at 14.05, write the time as 14:05",
        "get k --rev 0, --rev: 0 is not a revision",
        "get k --at 99999999999999999999, is not a revision",
        "get k --no-headers=maybe, neither true nor false",
        "log k --since soon, --since:",
        "log k --until 25:61, --until:",
        "log k --since 1m --until 1h, --since is later",
        "log k --limit many, is not a number",
        "diff k --from 9 --to 8, --since is later",
        "diff k --until 1m, --until needs --since",
        "undo k --to x, --to:",
        "undo k --change x, neither a change",
        "undo k --change 2 --at 2, exclude each other"
    })
    void ofKeysAndOfObjects(String line, String message) {
        for (String server : List.of(" --endpoints in-process:none", " --kubeconfig none")) {
            ofOneKind(line + server, message);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "get k --endpoints ftp://a, not an endpoint",
        "get k --endpoints in-process:none --cert a, need each other",
        "get k --endpoints in-process:none --user ann, has no password",
        "get --kubeconfig none, name a type",
        "get pods -l a=(, invalid selector",
        "get pods --field-selector a, invalid selector",
        "log pods -n Not_One, is not the name of a namespace",
        "undo --kubeconfig none, name an object",
        "kv, a command is required",
        "kv get, KEY is required",
        "kv get k --at soon, --at:",
        "kv list -o raw, prints one value",
        "kv put k v --ttl 0, is not a positive duration",
        "kv put k v --ttl soon, is not a duration",
        "kv put k v --if-revision=-1, is not a revision",
        "kv put k v --if-revision 2 --if-absent, exclude each other",
        "kv del k --if-revision 2 --prefix, exclude each other",
        "kv lock k --timeout=-1s, can not be negative",
        "kv lock k ls -l, unknown flag -l"
    })
    void ofOneKind(String line, String message) {
        Printed printed = new TestTerminal(folder).run(line);

        assertThat(printed.err()).as(line).contains(message, "--help");
        assertThat(printed.code()).as(line).isEqualTo(UsageException.EXIT_CODE);
    }
}
