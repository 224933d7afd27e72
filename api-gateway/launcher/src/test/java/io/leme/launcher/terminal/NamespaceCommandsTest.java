package io.leme.launcher.terminal;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.cli.CommandLine;
import io.leme.launcher.cli.CommandRunner;
import io.leme.launcher.cli.EnvCommand;
import io.leme.launcher.cli.InProcessCluster;
import io.leme.launcher.command.GatewayCommands;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The commands on keys against the gateway of `leme up`. Each test has keys of its own.
@Tag("server")
class NamespaceCommandsTest {
    private static final String ACCOUNTS = "/api/v1/namespaces/shop/serviceaccounts";

    @TempDir static Path folder;
    @AutoClose private static InProcessCluster cluster;

    /// The variables of a shell.
    private final Map<String, String> shell = new HashMap<>();

    private final TestTerminal admin =
            new TestTerminal(folder).with("KUBECONFIG", "leme-data/kubeconfig");

    @BeforeAll
    static void start() throws Exception {
        cluster = new InProcessCluster(folder.resolve("leme-data"));
        cluster.client().create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"shop\"}}");
    }

    @Test
    void eachNamespaceHasTheKeysThatItsRestApiShows() throws Exception {
        admin.output("kv put own/a one --ttl 10m --if-absent");
        admin.output("kv put own/a two -n shop");

        assertThat(value("default/own/a")).isEqualTo("one");
        assertThat(value("shop/own/a")).isEqualTo("two");
        assertThat(admin.run("kv put own/a x --if-absent").code()).isEqualTo(4);
        assertThat(admin.output("kv del own/ --prefix")).startsWith("Deleted 1 key ");
        assertThat(admin.run("kv get own/a").code()).isEqualTo(3);
        assertThat(admin.output("kv list own/ -o name -n shop")).isEqualTo("own/a\n");
        assertThat(admin.run("kv get own/a -n none"))
                .matches(printed ->
                        printed.code() == 1 && printed.err().contains("\"none\" not found"));
    }

    @Test
    void aWatchAndALockWorkInANamespace() {
        admin.follow(
                "kv watch job/ --prefix --rev 1 -n shop",
                out -> {
                    admin.output("kv put job/other x");
                    assertThat(admin.run("kv lock job -n shop -- false").code()).isEqualTo(1);
                    assertEventually(() ->
                            assertThat(out.get())
                                    .matches("\\d+  PUT +job/\\w+.*\n\\d+  DELETE +job/.*\n"));
                    assertThat(out.get()).doesNotContain("other");
                });
    }

    @Test
    void theVariablesOfEnvLeadToTheNamespaceThatWasChosenLast() throws Exception {
        evalEnv("--keys", "-n", "shop").output("put /chosen 1");
        assertThat(value("shop//chosen")).isEqualTo("1");

        assertThat(evalEnv("--keys").run("kv get /chosen").code()).isEqualTo(3);
        assertThat(evalEnv("--keys").output("kv get /chosen -n shop")).isEqualTo("1");
        assertThat(evalEnv("--keys", "-n", "shop").output("kv get /chosen")).isEqualTo("1");

        TestTerminal plain = evalEnv();
        assertThat(shell).doesNotContainKey("ETCDCTL_USER");
        plain.output("put /chosen 2");
        assertThat(value("default//chosen")).isEqualTo("2");
        assertThat(plain.output("get /chosen -o raw")).isEqualTo("2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv list", "log --keys --prefix a", "get namespaces"})
    void theServerHasToProveTheNameOfTheKubeconfig(String command) throws Exception {
        String config = Files.readString(folder.resolve("leme-data/kubeconfig"));
        for (String name : List.of("kubernetes", "other.example")) {
            Path file = folder.resolve("leme-data/" + name);
            Files.writeString(
                    file,
                    config.replace(
                            "    server:", "    tls-server-name: " + name + "\n    server:"));

            assertThat(new TestTerminal(folder).run(command + " --kubeconfig " + file).code())
                    .isEqualTo(name.equals("kubernetes") ? 0 : 1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv list", "log --keys --prefix a"})
    void theProxyOfAKubeconfigIsNotBypassed(String command) throws Exception {
        String config = Files.readString(folder.resolve("leme-data/kubeconfig"));
        Path file = folder.resolve("leme-data/proxied");
        try (var proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String url = "http://127.0.0.1:" + proxy.getLocalPort();
            Files.writeString(
                    file, config.replace("    server:", "    proxy-url: " + url + "\n    server:"));

            var result = new TestTerminal(folder).run(command + " --kubeconfig " + file);

            assertThat(result.code()).isEqualTo(1);
            assertThat(result.err()).contains("can't follow the kubeconfig's proxy-url");
        }
    }

    @Test
    void plainEnvKeepsAUserThatItHasNotSet() {
        shell.put("ETCDCTL_USER", "ann:secret");

        evalEnv();

        assertThat(shell).containsEntry("ETCDCTL_USER", "ann:secret");
    }

    @Test
    void theKeysOfObjectsAreStillReadFromTheStoreAndNeverWritten() {
        String key = "/registry/namespaces/shop";
        for (String flag : List.of("", " --data-dir leme-data")) {
            TestTerminal terminal = flag.isEmpty() ? evalEnv() : new TestTerminal(folder);

            assertThat(terminal.output("get / --prefix -o name" + flag)).contains(key);
            assertThat(terminal.output("log " + key + flag)).contains("Added");
            assertThat(terminal.failure("put " + key + " x" + flag)).contains("permission denied");
            assertThat(terminal.run("kv get " + key + flag).code()).isEqualTo(3);
        }
    }

    @Test
    void theHistoryCommandsTakeAKeyThatIsNoType() throws Exception {
        for (String key : List.of("colour", "app/colour", "app/of/colour", "pods --keys")) {
            String put = "kv put -n shop " + key.split(" ")[0];
            String first = admin.output(put + " red").replaceAll("\\D", "");
            admin.output(put + " blue");
            String keys = " -n shop " + key;

            assertThat(admin.output("log" + keys)).contains("red -> blue", "leme-admin");
            assertThat(admin.output("get --at " + first + keys)).contains(" red");
            assertThat(admin.output("diff --since " + first + keys)).contains("red -> blue");
            admin.output("undo -y" + keys);
            assertThat(value("shop/" + key.split(" ")[0])).isEqualTo("red");
        }
        assertThat(admin.output("get pods -n shop")).isEmpty();
        assertThat(admin.failure("log colour")).contains("resource type \"colour\"", "--keys");
        admin.output("kv del app/ --prefix -n shop");
        assertThat(admin.output("log app/colour -n shop")).contains("Deleted");
        assertThat(admin.output("undo app/ --prefix -y -n shop")).contains("2 keys reverted");
    }

    @Test
    void aKubeconfigActsWithItsOwnRightsEvenBesideTheVariablesOfEnv() throws Exception {
        cluster.client().create(ACCOUNTS, "{\"metadata\":{\"name\":\"app\"}}");
        cluster.client()
                .create(
                        "/apis/rbac.authorization.k8s.io/v1/namespaces/shop/rolebindings",
                        """
                        {"metadata":{"name":"app"},"roleRef":{"kind":"ClusterRole","name":"edit"},
                         "subjects":[{"kind":"ServiceAccount","name":"app"}]}
                        """);
        String issued =
                cluster.client().sendJson("POST", ACCOUNTS + "/app/token", "{\"spec\":{}}").body();
        Files.writeString(
                folder.resolve("app"),
                """
                current-context: c
                contexts: [{name: c, context: {cluster: c, user: u}}]
                clusters:
                - name: c
                  cluster: {server: '%s', certificate-authority: leme-data/pki/ca.crt}
                users: [{name: u, user: {token: %s}}]
                """
                        .formatted(
                                cluster.client().url(),
                                issued.replaceAll("(?s).*\"token\":\"([^\"]+).*", "$1")));
        TestTerminal app = evalEnv().with("KUBECONFIG", "app");

        assertEventually(() -> app.output("kv put of-app 1"));

        assertThat(value("shop/of-app")).isEqualTo("1");
        assertThat(app.failure("kv put of-app 1 -n default")).contains("keys.kv.leme.io");
        assertThat(admin.failure("kv get of-app -n shop --as alice")).contains("keys.kv.leme.io");
    }

    @Test
    void theClusterInTheWorkingDirectoryIsPreferredToOthersOfTheHome(@TempDir Path home)
            throws Exception {
        Files.writeString(Files.createDirectory(home.resolve(".kube")).resolve("config"), "{}");

        new TestTerminal(folder).with("HOME", home).output("kv put local 1 -n shop");

        assertThat(value("shop/local")).isEqualTo("1");
    }

    private static String value(String path) throws Exception {
        return cluster.client().get("/kv/" + path).body();
    }

    /// Applies the output of `leme env` to the [#shell], and returns a terminal of that.
    private TestTerminal evalEnv(String... flags) {
        var printed = new ByteArrayOutputStream();
        var out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        CommandLine line = CommandLine.parse(GatewayCommands.ENV, List.of(flags));
        line.assume("--data-dir", List.of(folder.resolve("leme-data").toString()));
        assertThat(new CommandRunner(out, out).run(new EnvCommand(out, shell), line)).isZero();
        for (String command : printed.toString(StandardCharsets.UTF_8).lines().toList()) {
            List<String> words = List.of(command.split(" |='|'$"));
            if (words.getFirst().equals("unset")) {
                words.forEach(shell::remove);
            } else {
                shell.put(words.get(1), words.get(2));
            }
        }
        var terminal = new TestTerminal(folder);
        shell.forEach(terminal::with);
        return terminal;
    }
}
