package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.LemeClient;
import io.leme.common.lifecycle.Closer;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.process.KeyFolders;
import io.leme.launcher.process.RawClient;
import io.leme.launcher.process.SharedKeys;
import io.leme.launcher.terminal.TestTerminal;
import io.leme.testbed.cluster.ServerPorts;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A machine of a cluster, as a `leme up` in this process with ports of its own.
final class TestMachine implements AutoCloseable {
    static final String SECRETS = "/api/v1/namespaces/default/secrets";

    final Path data;
    final int gatewayPort = ServerPorts.next();
    final int clientPort = ServerPorts.next();
    final int peerPort = ServerPorts.next();
    private Closer running = new Closer();

    TestMachine(Path data) {
        this.data = data;
    }

    TestMachine found(String... flags) throws Exception {
        SharedKeys.in(data.resolve("pki"));
        return start("--bind-address=127.0.0.1 " + ports(), flags);
    }

    /// @param invitation from [#invite]
    TestMachine join(String invitation, String... flags) throws Exception {
        return start(invitation.replace("leme up ", "") + " " + ports(), flags);
    }

    TestMachine start(String words, String... flags) throws Exception {
        List<String> all = new ArrayList<>(List.of(words.split(" ")));
        all.remove("");
        all.add("--data-dir=" + data);
        all.addAll(List.of(flags));
        var out = new PrintStream(OutputStream.nullOutputStream());
        new UpCommand(out, out, closer -> running = closer).run(UpSettings.commandLine(all));
        return this;
    }

    String ports() {
        return "--secure-port=%d --client-port=%d --peer-port=%d"
                .formatted(gatewayPort, clientPort, peerPort);
    }

    TestTerminal leme() {
        return new TestTerminal(data.getParent()).with("KUBECONFIG", data.resolve("kubeconfig"));
    }

    /// The command of `leme member invite` with the token in it, where tests can change it.
    String invite(String... flags) {
        var printed =
                leme().run(("member invite --token-file - " + String.join(" ", flags)).strip());
        assertThat(printed.code()).as(printed.err()).isZero();
        String command = printed.err().substring(printed.err().indexOf("leme up ")).strip();
        return command.replace("--token-file -", "--token " + printed.out().strip());
    }

    String kubeconfig() throws IOException {
        return Files.readString(data.resolve("kubeconfig"));
    }

    /// Sends a request to this machine, whichever one the kubeconfig names.
    HttpResponse<String> sendAs(String kubeconfig, String method, String path, String body)
            throws Exception {
        try (var client =
                RawClient.of(kubeconfig.replaceAll("localhost:\\d+", "localhost:" + gatewayPort))) {
            return client.sendJson(method, path, body);
        }
    }

    /// The response to a request of the administrator, which has to succeed.
    String send(String method, String path, String body) throws Exception {
        var response = sendAs(kubeconfig(), method, path, body);
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return response.body();
    }

    void writeSecret(String name) throws Exception {
        send("POST", SECRETS, "{\"metadata\":{\"name\":\"" + name + "\"}}");
    }

    /// @param identity such as `admin` or `operator`
    LemeClient store(String identity) {
        return LemeClient.builder()
                .endpoints("https://localhost:" + clientPort)
                .tls(KeyFolders.tls(data.resolve("pki"), identity))
                .build();
    }

    /// Whether each member votes.
    List<Boolean> votes() {
        try (LemeClient client = store("admin")) {
            return client.maintenance().members(true).stream()
                    .map(each -> !each.learner())
                    .sorted()
                    .toList();
        }
    }

    boolean isStopped() {
        return running.isClosed();
    }

    @Override
    public void close() {
        running.close();
    }
}
