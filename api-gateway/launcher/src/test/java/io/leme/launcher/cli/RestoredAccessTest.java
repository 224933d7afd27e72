package io.leme.launcher.cli;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.client.LemeClient;
import io.leme.client.kv.ByteSequence;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.StoreCommands;
import io.leme.common.file.DurableFiles;
import io.leme.common.lifecycle.Closer;
import io.leme.launcher.command.BackupCommands;
import io.leme.launcher.process.RawClient;
import io.leme.store.archive.format.ArchiveKeys;
import io.leme.store.cli.snapshot.SnapshotCommands;
import io.leme.store.rpc.SnapshotDownload;
import io.leme.store.server.UpRestore;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class RestoredAccessTest {
    private static final String MASTER = " --group system:masters";
    private static final String REVOCATIONS = "leme/cluster/revocations";
    private static final String KEPT = "kept,ann,1,system:masters\n";

    @AutoClose private final Closer closer = new Closer();
    @TempDir Path folder;

    private TestMachine machine(String name) {
        return closer.add(new TestMachine(folder.resolve(name)));
    }

    private static int code(TestMachine machine, String kubeconfig) throws Exception {
        return machine.sendAs(kubeconfig, "GET", TestMachine.SECRETS, "").statusCode();
    }

    private static int codeOfToken(TestMachine machine, String token) throws Exception {
        try (var client = RawClient.withoutCertificate(machine.kubeconfig())) {
            return client.get(TestMachine.SECRETS, "Authorization", "Bearer " + token).statusCode();
        }
    }

    private static String stored(TestMachine machine, String key) {
        try (LemeClient client = machine.store("admin")) {
            var found = client.kv().get(ByteSequence.utf8(key)).first();
            return found.map(each -> each.value().toUtf8()).orElse("");
        }
    }

    private void restore(TestMachine target, String... flags) throws Exception {
        List<String> all = new ArrayList<>(List.of(flags));
        all.add("--archive-url=" + folder.resolve("archive"));
        all.add("--key-file=" + folder.resolve("key"));
        all.add("--data-dir=" + target.data);
        DurableFiles.deleteTree(target.data);
        new UpRestoreCommand(new PrintStream(OutputStream.nullOutputStream()))
                .run(CommandLine.parse(BackupCommands.RESTORE, all));
    }

    private TestMachine archived(String... flags) throws Exception {
        Files.writeString(folder.resolve("key"), ArchiveKeys.generate(new SecureRandom()));
        List<String> all = new ArrayList<>(List.of(flags));
        all.add("--archive-url=" + folder.resolve("archive"));
        all.add("--archive-key-file=" + folder.resolve("key"));
        TestMachine machine = machine("a").found(all.toArray(String[]::new));
        // A moment can be restored only if the archive has begun, and has the keys, by then.
        TestMachine first = machine("first");
        assertEventually(() ->
                assertThatCode(() -> restore(first, "--rehearsal")).doesNotThrowAnyException());
        return machine;
    }

    /// A whole second that is after all earlier writes, and before all later ones.
    private static String moment() {
        Instant next = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        assertEventually(() -> assertThat(Instant.now()).isAfter(next.plusMillis(10)));
        return "--at=" + next;
    }

    /// Stops the machine when a restore of the end of its archive has this file.
    private void stopWhenArchived(TestMachine machine, String file, String expected) {
        TestMachine end = machine("end");
        assertEventually(() -> {
            assertThatCode(() -> restore(end, "--rehearsal")).doesNotThrowAnyException();
            assertThat(end.data.resolve(file)).hasContent(expected);
        });
        machine.close();
    }

    @Test
    void aRestoreToAnEarlierMomentKeepsRevocationsAndDeletedTokens() throws Exception {
        Path tokens =
                Files.writeString(folder.resolve("tokens"), KEPT + "gone,eve,2,system:masters\n");
        TestMachine a = archived("--token-auth-file=" + tokens);
        a.leme().output("settings set --event-ttl 2h");
        String mallory = a.leme().output("kubeconfig mallory" + MASTER);
        String alice = a.leme().output("kubeconfig alice" + MASTER);
        String before = moment();
        a.writeSecret("later");
        a.leme().output("kubeconfig --revoke mallory");
        String next = KEPT + "added,bob,3,system:masters\n";
        Path changed = Files.writeString(folder.resolve("changed"), next);
        a.leme().output("settings set --token-auth-file " + changed);
        stopWhenArchived(a, "cluster/inherited-token-auth-file", next);

        TestMachine restored = machine("restored");
        restore(restored, before);
        for (int starts = 0; starts < 2; starts++) {
            restored.close();
            restored.start("--bind-address=127.0.0.1 " + restored.ports());

            assertThat(restored.send("GET", TestMachine.SECRETS, "")).doesNotContain("later");
            assertThat(code(restored, mallory)).isEqualTo(401);
            assertThat(code(restored, alice)).isEqualTo(200);
            assertThat(codeOfToken(restored, "kept")).isEqualTo(200);
            assertThat(codeOfToken(restored, "gone")).isEqualTo(401);
            assertThat(codeOfToken(restored, "added")).isEqualTo(401);
            // Machines that join get them from there.
            assertThat(stored(restored, REVOCATIONS)).contains("mallory");
        }
    }

    @Test
    void aRestoreToAnEarlierMomentKeepsReplacedCas() throws Exception {
        TestMachine a = archived("--encrypt-secrets");
        a.leme().output("encryption rotate");
        String old = a.leme().output("kubeconfig mallory" + MASTER);
        a.writeSecret("saved");
        String before = moment();
        a.leme().output("ca replace");
        a.leme().output("ca finish --yes");
        String current = a.leme().output("kubeconfig alice" + MASTER);
        stopWhenArchived(a, "pki/generation", "3");

        TestMachine restored = machine("restored");
        restore(restored, before);
        restored.start("--bind-address=127.0.0.1 " + restored.ports());

        restored.send("GET", TestMachine.SECRETS + "/saved", "");
        assertThat(code(restored, current)).isEqualTo(200);
        // A client does not show a certificate of a CA that the server does not ask for.
        assertThat(restored.sendAs(old, "GET", TestMachine.SECRETS, "").body())
                .contains("system:anonymous");
        assertEventually(() ->
                assertThat(
                                restored.send(
                                        "GET",
                                        "/api/v1/namespaces/default/configmaps/kube-root-ca.crt",
                                        ""))
                        .containsOnlyOnce("BEGIN CERTIFICATE"));
    }

    @Test
    void anEndThatCannotBeReadIsRefusedUntilThatIsAccepted() throws Exception {
        TestMachine a = archived();
        String before = moment();
        a.writeSecret("first");
        TestMachine restored = machine("restored");
        assertEventually(() ->
                assertThatCode(() -> restore(restored, before, "--rehearsal"))
                        .doesNotThrowAnyException());
        List<Path> sound = segments();
        a.writeSecret("second");
        assertEventually(() -> assertThat(segments()).isNotEqualTo(sound));
        a.close();
        for (Path segment : segments()) {
            if (!sound.contains(segment)) {
                Files.writeString(segment, "damaged");
            }
        }

        assertThatThrownBy(() -> restore(restored, before)).hasMessageContaining("revoked later");
        assertThat(restored.data).doesNotExist();
        restore(restored, before, "--ignore-later-revocations");
    }

    private List<Path> segments() throws IOException {
        return DurableFiles.tree(folder.resolve("archive")).stream()
                .filter(file -> file.toString().endsWith(".segment"))
                .sorted()
                .toList();
    }

    @Test
    void anOlderSnapshotGetsTheRevocationsOfItsDirectory() throws Exception {
        TestMachine a = machine("a").found();
        String mallory = a.leme().output("kubeconfig mallory" + MASTER);
        Path file = folder.resolve("snapshot");
        String url = "https://localhost:" + a.clientPort;
        new SnapshotDownload(UpRestore.asOperator(url, a.data.resolve("pki"))).to(file);
        a.leme().output("kubeconfig --revoke mallory");
        a.close();
        DurableFiles.deleteTree(a.data.resolve("store"));
        var words = List.of("restore", file.toString(), "--up-data-dir=" + a.data);
        assertThat(SnapshotCommands.run(StoreCommands.SNAPSHOT, words)).isZero();

        a.found();

        assertThat(code(a, mallory)).isEqualTo(401);
        assertThat(stored(a, REVOCATIONS)).contains("mallory");
    }
}
