package io.leme.launcher.cli;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.fixtures.Eventually.eventually;
import static io.leme.launcher.cli.TestMachine.SECRETS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.lifecycle.Closer;
import io.leme.fixtures.Promised;
import io.leme.launcher.process.SharedKeys;
import io.leme.machinery.pki.PemFiles;
import io.leme.store.config.MemberDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class SeveralMachinesTest {

    @AutoClose private final Closer closer = new Closer();
    @TempDir Path folder;

    private TestMachine machine(String name) {
        return closer.add(new TestMachine(folder.resolve(name)));
    }

    @Test
    void theFirstMachineIsReplacedAndThenTheKeysThatItHad() throws Exception {
        TestMachine a =
                machine("a").found("--name=a", "--encrypt-secrets", "--tls-san=api.example");
        a.writeSecret("old");
        String stolen = a.kubeconfig();
        TestMachine b = machine("b");
        TestMachine c = machine("c");
        try (var threads = Executors.newFixedThreadPool(2)) {
            var other = threads.submit(() -> b.join(a.invite(), "--name=b"));
            c.join(a.invite(), "--name=c");
            other.get();
        }
        assertEventually(() -> assertThat(b.votes()).containsExactly(true, true, true));

        a.close();
        assertEventually(
                () -> assertThat(b.leme().failure("member remove c")).contains("lose its quorum"));
        b.leme().output("member remove a");
        TestMachine d = machine("d").join(c.invite(), "--name=a");
        assertEventually(() -> assertThat(d.votes()).containsExactly(true, true, true));
        assertThat(
                        PemFiles.certificates(d.data.resolve("pki/server.crt"))
                                .getFirst()
                                .getSubjectAlternativeNames())
                .contains(List.of(2, "api.example"));

        c.leme().output("kubeconfig early");
        whileWriting(d, () -> b.leme().output("ca replace"));
        assertThat(d.sendAs(stolen, "GET", SECRETS + "/old", "").statusCode()).isEqualTo(200);
        String renewed = c.leme().output("kubeconfig root --group system:masters");
        whileWriting(d, () -> c.leme().output("ca finish --yes"));
        assertThat(d.leme().output("kubeconfig --list"))
                .containsPattern("early .* ca-replaced\n.* root .* valid");
        for (TestMachine each : List.of(b, c, d)) {
            // The client shows no certificate of a CA that the server does not name.
            assertThat(each.sendAs(stolen, "GET", SECRETS, "").body()).contains("system:anonymous");
            assertThat(each.sendAs(renewed, "GET", SECRETS + "/old", "").statusCode())
                    .isEqualTo(200);
        }

        b.leme().output("member remove b");
        eventually(Promised.SHUTDOWN, b::isStopped);
        assertEventually(() -> assertThat(d.votes()).containsExactly(false, true));
    }

    private static void whileWriting(TestMachine machine, Runnable command) throws Exception {
        var done = CompletableFuture.runAsync(command, Thread.ofPlatform()::start);
        while (!done.thenApply(_ -> true)
                .completeOnTimeout(false, 200, TimeUnit.MILLISECONDS)
                .join()) {
            machine.send("POST", SECRETS, "{\"metadata\":{\"generateName\":\"s\"}}");
        }
    }

    @Test
    void anInterruptedJoinIsRepeatedAndTheLearnerSurvivesTheLossOfTheVoter() throws Exception {
        TestMachine a = machine("a");
        SharedKeys.in(a.data.resolve("pki"));
        a.start(a.ports(), "--peer-port=0");
        assertThat(a.leme().failure("member invite")).contains("--bind-address");
        a.close();
        Path tokens = Files.writeString(folder.resolve("tokens.csv"), "secret,bob,1\n");
        String invitation =
                a.found("--token-auth-file=" + tokens, "--history-retention=2h").invite();
        TestMachine b = machine("b");
        for (String file : List.of("machine.key", "incoming-keys.json", "machine.json")) {
            Path obstacle = Files.createDirectories(b.data.resolve("cluster/" + file + ".tmp/x"));
            assertThatThrownBy(() -> b.join(invitation)).hasMessageContaining(file);
            assertThatThrownBy(() -> b.start(b.ports())).hasMessageContaining("finished joining");
            a.writeSecret(file);
            Files.delete(obstacle);
        }
        assertThatThrownBy(() -> machine("c").join(invitation)).hasMessageContaining("used");

        b.join(invitation).writeSecret("joined");
        assertThat(b.votes()).containsExactly(false, true);
        assertThat(b.data.resolve("cluster/inherited-token-auth-file"))
                .hasSameTextualContentAs(tokens);
        assertCloneIsRefused(b);
        assertEventually(() -> assertThat(b.data.resolve("cluster/client-urls")).exists());
        b.close();
        a.writeSecret("alone");
        assertThatThrownBy(() -> b.start("--force-new-cluster")).hasMessageContaining("is running");
        Path store = Files.move(b.data.resolve("store"), folder.resolve("lost"));
        assertThatThrownBy(() -> b.start("")).hasMessageContaining("store is lost");
        Files.move(store, b.data.resolve("store"));
        b.start("--history-retention=").send("GET", SECRETS + "/alone", "");
        assertEventually(() ->
                assertThat(b.data.resolve("cluster/machine.json"))
                        .content()
                        .contains("--token-auth-file")
                        .doesNotContain("--history-retention"));

        a.close();
        b.close();
        Path key = Files.move(b.data.resolve("pki/encryption.yaml"), folder.resolve("key"));
        assertThatThrownBy(() -> b.start("--force-new-cluster --encrypt-secrets"))
                .hasMessageContaining("encryption.yaml is missing");
        Files.move(key, b.data.resolve("pki/encryption.yaml"));
        b.start("--force-new-cluster").send("GET", SECRETS + "/alone", "");
        machine("c").join(b.invite(), "--name=leme").writeSecret("regrown");
        b.close();
        assertThat(b.start("--force-new-cluster").votes()).containsExactly(false, true);
    }

    @Test
    void aSecondClusterWithTheSameAddressAndKeysHasAnotherId() throws Exception {
        TestMachine a = machine("a").found();
        a.close();
        Path lost = Files.move(a.data.resolve("store"), folder.resolve("lost"));
        // As with a CA that an operator has prepared.
        Files.delete(a.data.resolve("pki/operator.crt"));
        Files.delete(a.data.resolve("pki/operator.key"));

        a.start(a.ports(), "--bind-address=127.0.0.1");

        assertThat(MemberDirectory.owner(a.data.resolve("store")).orElseThrow().clusterId())
                .isNotEqualTo(MemberDirectory.owner(lost).orElseThrow().clusterId());
    }

    private void assertCloneIsRefused(TestMachine original) throws IOException {
        TestMachine clone = machine("clone");
        Files.createDirectories(clone.data.resolve("store"));
        Path copy = Files.createDirectories(clone.data.resolve("cluster"));
        for (String file : List.of("machine.json", "inherited-token-auth-file")) {
            Files.copy(original.data.resolve("cluster").resolve(file), copy.resolve(file));
        }

        assertThatThrownBy(() -> clone.start("")).hasMessageContaining("running already");
        Path forced = Files.createFile(clone.data.resolve("store/force-new-cluster.done"));
        assertThatThrownBy(() -> clone.start("--force-new-cluster"))
                .hasMessageContaining("running already");
        Files.delete(forced);
        assertThatThrownBy(() -> clone.start(clone.ports())).hasMessageContaining("no new member");
        assertThatThrownBy(() -> clone.join(original.invite()))
                .hasMessageContaining("no new member");

        Path saved = copy.resolve("machine.json");
        Files.writeString(saved, Files.readString(saved).replace("localhost", "192.0.2.77"));
        assertThatThrownBy(
                        () -> clone.start("--bind-address=0.0.0.0 --advertise-address=192.0.2.77"))
                .hasMessageContaining("not an address of this machine");
    }
}
