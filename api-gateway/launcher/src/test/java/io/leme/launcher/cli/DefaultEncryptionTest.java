package io.leme.launcher.cli;

import static io.leme.client.kv.ByteSequence.utf8;
import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.launcher.cli.TestMachine.SECRETS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.client.LemeClient;
import io.leme.client.history.Locator;
import io.leme.common.file.DurableFiles;
import io.leme.common.lifecycle.Closer;
import io.leme.gateway.encryption.GeneratedKeyFile;
import io.leme.store.archive.format.ArchiveKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class DefaultEncryptionTest {
    private static final String PLAIN = "--encrypt-secrets=false";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String KEPT = "Qw7ZkP3xJv9H";
    private static final String DELETED = "Lm2YdR8uGt5B";
    private static final String OWN_KEY =
            "{secretbox: {keys: [{name: own, secret: '%s'}]}}"
                    .formatted(Base64.getEncoder().encodeToString(new byte[32]));

    @AutoClose private final Closer closer = new Closer();

    @TempDir Path folder;

    private TestMachine machine(String name) {
        return closer.add(new TestMachine(folder.resolve(name)));
    }

    private static TestMachine restart(TestMachine machine, String... flags) throws Exception {
        machine.close();
        return machine.start("--bind-address=127.0.0.1 " + machine.ports(), flags);
    }

    private static void write(TestMachine machine, String path, String name, String text)
            throws Exception {
        String body =
                "{\"metadata\":{\"name\":\"%s\",\"annotations\":{\"a\":\"%s\"}}}"
                        .formatted(name, text);
        machine.send("POST", path, body);
    }

    private static void writeKeptAndDeleted(TestMachine machine, String path) throws Exception {
        write(machine, path, "kept", KEPT);
        write(machine, path, "deleted", DELETED);
        machine.send("DELETE", path + "/deleted", "");
    }

    /// The bytes of the table files that a snapshot would consist of.
    private static String tables(TestMachine machine) throws Exception {
        var bytes = new StringBuilder();
        for (Path file : DurableFiles.tree(machine.data.resolve("store/state/current"))) {
            if (file.toString().endsWith(".sst")) {
                bytes.append(Files.readString(file, ISO_8859_1));
            }
        }
        return bytes.toString();
    }

    private static void flush(TestMachine machine) {
        try (LemeClient store = machine.store("operator")) {
            store.kv().get(utf8("any"));
            store.maintenance().endpoints().forEach(store.cluster()::defragment);
        }
    }

    private static long oldestRevision(TestMachine machine) {
        try (LemeClient store = machine.store("admin")) {
            return store.history().locate(Locator.newest()).oldest().revision();
        }
    }

    private String configuration(String rules) throws Exception {
        String text =
                "{apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration,"
                        + " resources: ["
                        + rules
                        + "]}";
        return "--encryption-provider-config="
                + Files.writeString(folder.resolve("own.yaml"), text);
    }

    private static String rule(String resource, String providers) {
        return "{resources: ['%s'], providers: [%s]}".formatted(resource, providers);
    }

    @Test
    void aNewClusterEncryptsSecretsAndKeepsItsHistoryThroughARotation() throws Exception {
        TestMachine a = machine("a").found();
        writeKeptAndDeleted(a, SECRETS);
        write(a, MAPS, "map", "Visible4Xq8");
        long oldest = oldestRevision(a);

        a.leme().output("encryption rotate");

        flush(a);
        assertThat(tables(a)).contains("Visible4Xq8").doesNotContain(KEPT, DELETED);
        assertThat(oldestRevision(a)).isEqualTo(oldest);
    }

    @Test
    void aNewClusterOnADiskWithHiddenFilesGetsAKey() throws Exception {
        TestMachine a = machine("a");
        Files.createDirectories(a.data.resolve("store/.snapshot"));

        a.found();

        assertThat(a.data.resolve("pki/encryption.yaml")).exists();
    }

    @Test
    void aClusterWithoutAKeyGetsNoneUntilItIsAskedAndThenKeepsNothingInClear() throws Exception {
        TestMachine a = machine("a").found(PLAIN);
        restart(a);
        writeKeptAndDeleted(a, SECRETS);
        flush(a);
        assertThat(tables(a)).contains(KEPT, DELETED);

        restart(a, "--encrypt-secrets");

        assertEventually(() -> assertThat(tables(a)).doesNotContain(KEPT, DELETED));
        assertThat(a.send("GET", SECRETS + "/kept", "")).contains(KEPT);
    }

    @Test
    void theFirstRotationLeavesNothingInClearAlsoOnAMachineThatWasOff() throws Exception {
        TestMachine a = machine("a").found("--name=a", PLAIN);
        TestMachine b = machine("b").join(a.invite(), "--name=b");
        writeKeptAndDeleted(a, SECRETS);
        b.send("GET", SECRETS + "/kept", "");
        assertEventually(() ->
                assertThat(a.send("POST", "/leme/cluster/settings/show", "{}")).contains("\"b\""));
        flush(a);
        b.close();
        assertThat(tables(b)).contains(KEPT, DELETED);

        a.leme().output("encryption rotate");

        assertThat(tables(a)).doesNotContain(KEPT, DELETED);
        b.start("");
        assertEventually(() -> assertThat(tables(b)).doesNotContain(KEPT, DELETED));
    }

    @Test
    void aConfigurationOfOnesOwnIsAppliedToWhatIsStored() throws Exception {
        TestMachine a = machine("a").found(PLAIN);
        writeKeptAndDeleted(a, MAPS);
        flush(a);
        assertThat(tables(a)).contains(KEPT, DELETED);

        restart(a, configuration(rule("*.*", OWN_KEY + ", {identity: {}}")));

        assertEventually(() -> assertThat(tables(a)).doesNotContain(KEPT, DELETED));
        assertThat(a.send("GET", MAPS + "/kept", "")).contains(KEPT);
        assertThat(a.send("GET", "/leme/cluster/status", "")).contains("keys are stored in clear");
    }

    @Test
    void plaintextThatAConfigurationRefusesIsAProblemUntilItIsMendedAndRemoved() throws Exception {
        TestMachine a = machine("a").found(PLAIN);
        writeKeptAndDeleted(a, SECRETS);
        flush(a);

        restart(a, configuration(rule("secrets", OWN_KEY)));
        assertEventually(
                () -> assertThat(a.send("GET", "/leme/cluster/status", "")).contains("identity"));

        restart(a, configuration(rule("secrets", OWN_KEY + ", {identity: {}}")));
        assertEventually(() -> assertThat(tables(a)).doesNotContain(KEPT, DELETED));
    }

    @Test
    void aNewClusterRefusesToEncryptEverythingUntilKeysAreExempt() throws Exception {
        String everything = rule("*.*", OWN_KEY);
        TestMachine a = machine("a");

        assertThatThrownBy(() -> a.found(configuration(everything)))
                .hasMessageContaining("keys.kv.leme.io can't be encrypted");

        restart(a, configuration(rule("keys.kv.leme.io", "{identity: {}}") + ", " + everything));
        assertThat(a.send("GET", "/leme/cluster/status", "")).doesNotContain("in clear");
        assertThat(a.data.resolve("pki/encryption.yaml")).doesNotExist();
    }

    @Test
    void aCopyFromAnEncryptedArchiveReadsItsSecrets() throws Exception {
        Path key =
                Files.writeString(folder.resolve("key"), ArchiveKeys.generate(new SecureRandom()));
        Path archive = folder.resolve("archive");
        TestMachine a = machine("a");
        Files.createDirectories(a.data.resolve("store"));
        a.found("--archive-url=" + archive, "--archive-key-file=" + key);
        write(a, SECRETS, "kept", KEPT);
        assertThat(a.data.resolve("pki/encryption.yaml")).exists();
        assertEventually(() -> {
            try (LemeClient store = a.store("admin")) {
                assertThat(store.kv().get(utf8(ArchivedManifest.KEY)).first()).isPresent();
            }
            assertThat(a.leme().run("status").out()).containsPattern("Backup: +\\d");
        });
        a.close();

        TestMachine copy = machine("copy").found("--from=" + archive, "--from-key-file=" + key);

        assertThat(copy.send("GET", SECRETS + "/kept", "")).contains(KEPT);
    }

    @Test
    void aLostKeyThatNoSecretNeedsIsReplaced() throws Exception {
        TestMachine a = machine("a").found();
        assertEventually(() -> assertThat(a.data.resolve("cluster/encrypted.json")).exists());
        a.close();
        Files.delete(a.data.resolve("pki/encryption.yaml"));

        write(restart(a), SECRETS, "kept", KEPT);

        try (LemeClient store = a.store("admin")) {
            var stored = store.kv().get(utf8("/registry/secrets/default/kept")).first();
            assertThat(stored.orElseThrow().value().toUtf8()).startsWith("k8s:enc:secretbox:");
        }
    }

    @Test
    void secretsAreNotServedWithoutTheirGeneratedKey() throws Exception {
        TestMachine a = machine("a").found();
        write(a, SECRETS, "kept", KEPT);
        Path file = a.data.resolve("pki/encryption.yaml");

        assertThatThrownBy(() -> restart(a, configuration(rule("secrets", OWN_KEY))))
                .hasMessageContaining("lacks their key");
        Path aside = Files.move(file, folder.resolve("aside"));
        assertThatThrownBy(() -> restart(a, "--encrypt-secrets"))
                .hasMessageContaining("encryption.yaml is missing");

        GeneratedKeyFile.createIfAbsent(file);
        assertThatThrownBy(() -> restart(a)).hasMessageContaining("encryption.yaml has other keys");

        Files.move(aside, file, REPLACE_EXISTING);
        assertThat(restart(a).send("GET", SECRETS + "/kept", "")).contains(KEPT);
    }

    @Test
    void anUnusedGeneratedKeyWithTheNameOfOnesOwnPreventsNoStart() throws Exception {
        String own = configuration(rule("secrets", OWN_KEY));
        TestMachine a = machine("a").found(own);
        write(a, SECRETS, "kept", KEPT);
        GeneratedKeyFile.write(
                a.data.resolve("pki/encryption.yaml"),
                GeneratedKeyFile.text(List.of(GeneratedKeyFile.newKey("own", new SecureRandom()))));

        assertThat(restart(a, own).send("GET", SECRETS + "/kept", "")).contains(KEPT);
    }
}
