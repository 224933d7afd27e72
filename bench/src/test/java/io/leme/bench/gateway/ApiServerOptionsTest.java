package io.leme.bench.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.bench.command.BenchCommands;
import io.leme.common.cli.CommandLine;
import io.leme.testbed.cluster.ServerSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApiServerOptionsTest {
    private static final long OWN_ID = ProcessHandle.current().pid();

    @TempDir private Path directory;

    @Test
    void aServerOfTheRunIsStartedUnlessOnlyOthersAreNamed() throws IOException {
        assertThat(servers("--java-opts=-Xmx1g"))
                .hasExactlyElementsOfTypes(ServerSource.Gateway.class);
        assertThat(servers("--against K")).hasExactlyElementsOfTypes(ServerSource.Running.class);
        assertThat(servers("--kubeconfig K --start-with run --server up"))
                .hasExactlyElementsOfTypes(ServerSource.Up.class, ServerSource.Shell.class);
    }

    @Test
    void processesBelongToTheirServers() throws IOException {
        assertThat(servers("--kubeconfig K --server-pid P --server-pid P,P"))
                .map(each -> ((ServerSource.Running) each).server().processIds().size())
                .containsExactly(3);
        assertThat(servers("--kubeconfig K --server-pid P --kubeconfig K --server-pid P,P"))
                .map(each -> ((ServerSource.Running) each).server())
                .map(each -> each.endpoint().name() + ": " + each.processIds().size())
                .containsExactly("other: 1", "other 2: 2");
    }

    @Test
    void wrongOptionsAreNamed() {
        assertThatThrownBy(() -> servers("--server-pid P"))
                .hasMessage("--server-pid needs --kubeconfig");
        assertThatThrownBy(() -> servers("--kubeconfig K --kubeconfig K --start-with run"))
                .hasMessage("--start-with is needed once for each --kubeconfig");
        assertThatThrownBy(() -> servers("--kubeconfig K --server-pid P --start-with run"))
                .hasMessage("--start-with and --server-pid exclude each other");
        assertThatThrownBy(() -> servers("--kubeconfig K --server-pid etcd"))
                .hasMessage("--server-pid takes process ids, not etcd");
        assertThatThrownBy(() -> servers("--server down"))
                .hasMessage("--server is gateway or up, not down");
    }

    private List<ServerSource> servers(String line) throws IOException {
        Path kubeconfig =
                Files.writeString(
                        directory.resolve("kubeconfig"),
                        """
                        current-context: c
                        contexts: [{name: c, context: {cluster: other, user: u}}]
                        clusters: [{name: other, cluster: {server: "https://127.0.0.1:6443"}}]
                        users: [{name: u, user: {token: t}}]
                        """);
        String[] words =
                Arrays.stream(("gateway " + line).replace("P", "" + OWN_ID).split(" "))
                        .map(word -> word.equals("K") ? kubeconfig.toString() : word)
                        .toArray(String[]::new);
        return new ApiServerOptions(CommandLine.parse(BenchCommands.BENCH, List.of(words)).check())
                .servers();
    }
}
