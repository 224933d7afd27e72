package io.leme.launcher.cli;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.fixtures.Eventually.eventually;
import static io.leme.launcher.cli.TestMachine.SECRETS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.leme.client.LemeClient;
import io.leme.client.kv.ByteSequence;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.CommandSpec;
import io.leme.common.cli.StoreCommands;
import io.leme.common.file.DurableFiles;
import io.leme.common.lifecycle.Closer;
import io.leme.fixtures.Promised;
import io.leme.gateway.encryption.GeneratedKeyFile;
import io.leme.launcher.command.BackupCommands;
import io.leme.launcher.process.SharedKeys;
import io.leme.store.archive.format.ArchiveKeys;
import io.leme.store.cli.snapshot.SnapshotCommands;
import io.leme.store.rpc.SnapshotDownload;
import io.leme.store.server.UpRestore;
import io.leme.testbed.cluster.DataDirectory;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class BackupAndRestoreTest {
    private static final PrintStream QUIET = new PrintStream(OutputStream.nullOutputStream());

    @AutoClose private final Closer closer = new Closer();
    @TempDir Path folder;

    private TestMachine machine(String name) {
        return closer.add(new TestMachine(folder.resolve(name)));
    }

    private Path key() {
        return folder.resolve("key");
    }

    private Path backUp(TestMachine machine, String... flags) throws Exception {
        Path file = folder.resolve("backup");
        var variables = Map.of("KUBECONFIG", machine.data.resolve("kubeconfig").toString());
        new UpBackupCommand(QUIET, QUIET, variables).run(line(BackupCommands.BACKUP, file, flags));
        return file;
    }

    private void restore(Object source, TestMachine machine, String... flags) throws Exception {
        String[] all =
                Stream.concat(Stream.of("--data-dir=" + machine.data), Stream.of(flags))
                        .toArray(String[]::new);
        new UpRestoreCommand(QUIET).run(line(BackupCommands.RESTORE, source, all));
    }

    private CommandLine line(CommandSpec command, Object file, String... flags) {
        return CommandLine.parse(
                command,
                Stream.concat(Stream.of(file.toString(), "--key-file=" + key()), Stream.of(flags))
                        .toList());
    }

    private static TestMachine start(TestMachine machine, String... flags) throws Exception {
        return machine.start("--bind-address=127.0.0.1 " + machine.ports(), flags);
    }

    private static String stored(TestMachine machine, String key) {
        try (LemeClient client = machine.store("admin")) {
            return client.kv().get(ByteSequence.utf8(key)).first().orElseThrow().value().toUtf8();
        }
    }

    @Test
    void aLostClusterIsRestoredFromTheFileAloneAndItsReturningMachineYields() throws Exception {
        Path tokens = Files.writeString(folder.resolve("tokens.csv"), "secret,bob,1\n");
        TestMachine a =
                machine("a").found("--name=a", "--encrypt-secrets", "--token-auth-file=" + tokens);
        TestMachine b = machine("b").join(a.invite(), "--name=b");
        String unused = a.invite();
        a.writeSecret("saved");
        assertThatThrownBy(() -> backUp(b)).hasMessageContaining("--create-key");
        Path file = backUp(b, "--create-key");
        assertThat(stored(a, "leme/cluster/backup")).matches("\\{\"epochMillis\":\\d{13}}");
        a.writeSecret("lost");

        TestMachine restored = machine("restored");
        assertThatThrownBy(() -> restore(file, restored)).hasMessageContaining("is running");
        assertThat(restored.data).doesNotExist();
        b.close();
        a.close();
        assertThatThrownBy(() -> restore(file, a)).hasMessageContaining("is not empty");
        assertBadInputChangesNothing(file, restored);

        Files.createDirectories(restored.data.resolve("restoring"));
        Files.createDirectories(restored.data.resolve("store/state"));
        assertThatThrownBy(() -> start(restored)).hasMessageContaining("repeat 'leme restore'");
        restore(file, restored);
        Path config = Files.writeString(folder.resolve("config.yaml"), "name: x\n");
        start(restored, "--config=" + config);
        assertThat(restored.sendAs(a.kubeconfig(), "GET", SECRETS, "").body())
                .contains("saved")
                .doesNotContain("lost")
                .containsPattern("\"resourceVersion\":\"\\d{15}\"");
        assertThat(restored.data.resolve("cluster/inherited-token-auth-file"))
                .hasSameTextualContentAs(tokens);
        String stale = unused.replace(":" + a.gatewayPort, ":" + restored.gatewayPort);
        assertThatThrownBy(() -> machine("late").join(stale))
                .hasMessageContaining("used or expired");
        TestMachine joined = machine("joined").join(restored.invite(), "--name=b");
        assertThat(joined.data.resolve("cluster/inherited-token-auth-file")).exists();
        joined.send("GET", SECRETS + "/saved", "");
        joined.close();

        // The old machine learns of the restore during its start or soon after, so the start may
        // fail.
        var _ = catchThrowable(() -> a.start(""));
        eventually(Promised.SHUTDOWN, a::isStopped);
        assertThat(a.data.resolve("cluster/superseded")).exists();
        restored.writeSecret("goes-on");
        restored.close();
        assertThatThrownBy(() -> a.start("")).hasMessageContaining("another history");
        Files.delete(a.data.resolve("cluster/superseded"));
        a.start("").send("GET", SECRETS + "/lost", "");
        assertThatThrownBy(() -> start(restored)).hasMessageContaining("another history");
    }

    private void assertBadInputChangesNothing(Path file, TestMachine target) throws Exception {
        byte[] good = Files.readAllBytes(file);
        byte[] changed = good.clone();
        changed[good.length / 2] ^= 1;
        for (byte[] bad : List.of(changed, Arrays.copyOf(good, good.length - 1), new byte[0])) {
            Path copy = Files.write(folder.resolve("bad"), bad);
            assertThatThrownBy(() -> restore(copy, target))
                    .hasMessageContaining("cut off or changed");
        }
        assertThatThrownBy(() -> restore(key(), target))
                .hasMessageContaining("not from 'leme backup'");
        String right = Files.readString(key()).strip();
        Files.writeString(key(), ArchiveKeys.generate(new SecureRandom()));
        assertThatThrownBy(() -> restore(file, target)).hasMessageContaining("encrypted with key");
        assertThat(target.data).doesNotExist();
        Files.writeString(key(), "\uFEFF# for backups\r\n" + right + " # the first\r\n");
    }

    @Test
    void aRestoreKeepsAKeyThatWasAddedByHandAfterARotation() throws Exception {
        TestMachine a = machine("a").found();
        a.leme().output("encryption rotate");
        Path keys = a.data.resolve("pki/encryption.yaml");
        var byHand = GeneratedKeyFile.newKey("by-hand", new SecureRandom());
        GeneratedKeyFile.write(keys, GeneratedKeyFile.text(List.of(byHand)));
        assertEventually(() ->
                assertThat(stored(a, "leme/cluster/machines/leme")).contains(byHand.fingerprint()));
        a.writeSecret("saved");
        Path file = backUp(a, "--create-key");
        a.close();

        TestMachine restored = machine("restored");
        restore(file, restored);

        start(restored).send("GET", SECRETS + "/saved", "");
    }

    @Test
    void anEncryptedArchiveHasKeysAndSettingsAndARehearsalLeavesItAlone() throws Exception {
        Files.writeString(key(), ArchiveKeys.generate(new SecureRandom()));
        String archive = "--archive-url=" + folder.resolve("archive");
        TestMachine a = machine("a");
        a.start(a.ports(), archive, "--archive-key-file=" + key(), "--encrypt-secrets");
        assertEventually(
                () -> assertThat(stored(a, ArchivedManifest.KEY)).doesNotContain("PRIVATE"));
        String first = stored(a, ArchivedManifest.KEY);
        Files.writeString(
                a.data.resolve("pki/encryption.yaml"), "# edited\n", StandardOpenOption.APPEND);
        assertEventually(() -> assertThat(stored(a, ArchivedManifest.KEY)).isNotEqualTo(first));
        String second = stored(a, ArchivedManifest.KEY);
        editKeepingTimeAndSize(a.data.resolve("pki/encryption.yaml"));
        assertEventually(() -> assertThat(stored(a, ArchivedManifest.KEY)).isNotEqualTo(second));
        a.writeSecret("saved");
        TestMachine copy = machine("copy");
        assertEventually(() ->
                assertThatCode(
                                () -> {
                                    copy.close();
                                    DurableFiles.deleteTree(copy.data);
                                    restore(archive, copy, "--rehearsal");
                                    copy.start(copy.ports()).send("GET", SECRETS + "/saved", "");
                                })
                        .doesNotThrowAnyException());
        assertThat(copy.data.resolve("pki/ca.crt"))
                .hasSameTextualContentAs(a.data.resolve("pki/ca.crt"));
        assertThat(folder.resolve("archive").toFile().list((_, name) -> !name.startsWith(".")))
                .hasSize(1);
        copy.close();
        assertThatThrownBy(() -> copy.start(copy.ports(), archive))
                .hasMessageContaining("rehearsal");
    }

    @Test
    void theRehearsalOfASnapshotDoesNotTakeTheArchiveFromTheSettings() throws Exception {
        TestMachine a = machine("a").found();
        Files.writeString(key(), ArchiveKeys.generate(new SecureRandom()));
        a.leme()
                .output(
                        "settings set --archive-url %s --archive-key-file %s"
                                .formatted(folder.resolve("archive"), key()));
        Path file = snapshot(a);
        TestMachine copy = machine("copy");
        DataDirectory.copy(a.data.resolve("pki"), Files.createDirectory(copy.data).resolve("pki"));
        var words =
                List.of("restore", file.toString(), "--up-data-dir=" + copy.data, "--rehearsal");
        assertThat(SnapshotCommands.run(StoreCommands.SNAPSHOT, words)).isZero();

        copy.start(copy.ports()).writeSecret("tried");

        assertThat(copy.data.resolve("cluster/settings.json")).doesNotExist();

        copy.close();
        String url = "https://localhost:" + copy.clientPort;
        Files.write(copy.data.resolve("cluster/client-urls"), List.of(url, url + "/"));
        copy.start(copy.ports(), "--force-new-cluster");

        assertThat(Files.readAllLines(copy.data.resolve("cluster/restore"))).contains("true");
    }

    private void editKeepingTimeAndSize(Path file) throws IOException {
        Path draft = folder.resolve("draft");
        Files.writeString(draft, Files.readString(file).replace("# edited", "# EDITED"));
        Files.setLastModifiedTime(draft, Files.getLastModifiedTime(file));
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private Path snapshot(TestMachine machine) throws IOException {
        Path file = folder.resolve("snapshot");
        String url = "https://localhost:" + machine.clientPort;
        new SnapshotDownload(UpRestore.asOperator(url, machine.data.resolve("pki"))).to(file);
        return file;
    }

    @Test
    void theFormerVoterDoesNotStartBesideAForcedCluster() throws Exception {
        TestMachine a = machine("a").found("--name=a");
        TestMachine b = machine("b").join(a.invite(), "--name=b");
        for (TestMachine each : List.of(a, b)) {
            assertEventually(() ->
                    assertThat(each.data.resolve("cluster/client-urls"))
                            .content()
                            .contains(":" + a.clientPort, ":" + b.clientPort));
        }
        b.close();
        a.close();
        b.start("--force-new-cluster");

        assertThatThrownBy(() -> a.start("")).hasMessageContaining("another history");
    }

    @Test
    void aSnapshotIsNeitherRestoredNorStartedBesideItsCluster() throws Exception {
        TestMachine a = machine("a").found();
        Path file = snapshot(a);
        TestMachine b = machine("b");
        SharedKeys.in(b.data.resolve("pki"));
        for (String name : List.of("pki/operator.crt", "pki/operator.key")) {
            Files.copy(
                    a.data.resolve(name),
                    b.data.resolve(name),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        var words = List.of("restore", file.toString(), "--up-data-dir=" + b.data);
        assertThat(SnapshotCommands.run(StoreCommands.SNAPSHOT, words)).isEqualTo(1);
        assertThat(b.data.resolve("store")).doesNotExist();
        a.close();
        assertThat(SnapshotCommands.run(StoreCommands.SNAPSHOT, words)).isZero();
        start(a);
        assertThatThrownBy(() -> start(b)).hasMessageContaining("another history");
        a.writeSecret("goes-on");
    }
}
