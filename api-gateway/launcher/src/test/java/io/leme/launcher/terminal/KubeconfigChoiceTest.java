package io.leme.launcher.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.cli.CommandLine;
import io.leme.launcher.command.ClientCommands;
import io.leme.launcher.terminal.api.ClusterOptions;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.text.Output;
import io.leme.launcher.terminal.text.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which server and namespace a command takes. No request is sent.
class KubeconfigChoiceTest {
    @TempDir Path folder;

    private final Map<String, String> environment = new HashMap<>();

    @BeforeEach
    void setHome() {
        environment.put("HOME", folder.toString());
    }

    @Test
    void eachSourceIsPreferredToTheNext() throws IOException {
        assertThatThrownBy(this::chosen).hasMessageContaining("neither ~/.kube/config nor");

        for (String file : List.of("leme-data/kubeconfig", ".kube/config")) {
            write(file, context("c", "http://127.0.0.1:1/" + file) + "current-context: c");
            assertThat(chosen()).isEqualTo("http://127.0.0.1:1/" + file + " in c");
        }
        environment.put("KUBECONFIG", "missing");
        assertThatThrownBy(this::chosen).hasMessage("no file of KUBECONFIG exists: missing");
        assertThat(chosen("--kubeconfig=leme-data/kubeconfig")).contains("leme-data");
    }

    @Test
    void theFirstFileThatHasAnEntryProvidesIt() throws IOException {
        write("a", context("one", "http://127.0.0.1:1/a"));
        write("b", context("one", "http://127.0.0.1:1/b") + "current-context: one");
        write("c", context("two", "http://127.0.0.1:1/c") + "current-context: two");
        write("empty", "");
        environment.put("KUBECONFIG", "missing::empty:a:b:c");

        assertThat(chosen()).isEqualTo("http://127.0.0.1:1/a in one");
        assertThat(chosen("--context=two")).isEqualTo("http://127.0.0.1:1/c in two");
        assertThatThrownBy(() -> chosen("--context=three"))
                .hasMessageEndingWith("there is no context \"three\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    client-certificate: none | client-certificate
                    auth-provider: {} | use an exec plugin
                    as-groups: [a] | as-groups need its as
                    exec: {command: sh} | user.exec.apiVersion: Required
                    exec: {command: ./none, V1, installHint: a} | none can't be run
                    exec: {command: 'false', V1} | failed with exit code 1
                    exec: {command: echo, args: [hidden], V1} | printed no JSON
                    exec: {command: echo, args: ['{}'], V1} | printed no ExecCredential
                    exec: {command: echo, interactiveMode: Always, V1} | needs a terminal
                    """)
    void aUserThatCannotBeUsedIsExplained(String user, String message) throws IOException {
        String fields = user.replace("V1", "apiVersion: client.authentication.k8s.io/v1");
        write(
                ".kube/config",
                """
                current-context: c
                contexts: [{name: c, context: {cluster: c, user: u}}]
                clusters: [{name: c, cluster: {server: 'https://127.0.0.1:1'}}]
                users: [{name: u, user: {%s}}]
                """
                        .formatted(fields));

        assertThatThrownBy(this::chosen)
                .isInstanceOf(TerminalFailure.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("hidden");
    }

    private String chosen(String... flags) {
        var nowhere = new Output(OutputStream.nullOutputStream(), false);
        var terminal =
                new Terminal(
                        InputStream.nullInputStream(),
                        nowhere,
                        nowhere,
                        Optional.empty(),
                        environment,
                        folder,
                        Clock.systemUTC());
        var line = CommandLine.parse(ClientCommands.ALL.get(1), List.of(flags)).check();
        try (var api = new ClusterOptions(line).connect(terminal)) {
            return api.server() + " in " + api.namespace();
        }
    }

    private static String context(String name, String server) {
        return """
        contexts: [{name: %1$s, context: {cluster: %1$s, namespace: %1$s}}]
        clusters: [{name: %1$s, cluster: {server: '%2$s'}}]
        """
                .formatted(name, server);
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), text);
    }
}
