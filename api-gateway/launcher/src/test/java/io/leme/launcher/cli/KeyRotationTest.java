package io.leme.launcher.cli;

import static io.leme.client.kv.ByteSequence.utf8;
import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.launcher.cli.TestMachine.SECRETS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.client.LemeClient;
import io.leme.client.kv.ByteSequence;
import io.leme.common.lifecycle.Closer;
import io.leme.gateway.encryption.EncryptionConfig.Entry;
import io.leme.gateway.encryption.EncryptionFile;
import io.leme.gateway.encryption.GeneratedKeyFile;
import io.leme.gateway.encryption.RetiredKeys;
import io.leme.testbed.cluster.DataDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class KeyRotationTest {

    @AutoClose private final Closer closer = new Closer();

    @TempDir Path folder;

    private TestMachine machine(String name) {
        return closer.add(new TestMachine(folder.resolve(name)));
    }

    private static Path keyFile(TestMachine machine) {
        return machine.data.resolve("pki/encryption.yaml");
    }

    private static List<Entry> providers(TestMachine machine) {
        return EncryptionFile.read(keyFile(machine)).rules().getFirst().providers();
    }

    private static Entry.Key writingKey(TestMachine machine) {
        return (Entry.Key) providers(machine).getFirst();
    }

    private static String stored(TestMachine machine, String name) {
        try (var store = machine.store("admin")) {
            var value =
                    store.kv()
                            .get(utf8("/registry/secrets/default/" + name))
                            .first()
                            .orElseThrow()
                            .value();
            return new String(value.array(), ISO_8859_1);
        }
    }

    @Test
    void encryptionIsTurnedOnAndItsKeyRotatedWhileAMachineIsOff() throws Exception {
        TestMachine a = machine("a").found("--name=a", "--encrypt-secrets=false");
        a.writeSecret("early");
        TestMachine b = machine("b").join(a.invite(), "--name=b");
        assertEventually(() -> b.leme().output("encryption rotate"));
        Entry.Key first = writingKey(a);
        assertThat(stored(a, "early")).startsWith("k8s:enc:secretbox:v1:" + first.name());
        b.close();

        // The command is killed after its first step, and so is the machine.
        a.send("POST", "/leme/cluster/encryption/rotate", "{\"begin\":true}");
        assertThat(a.send("GET", "/leme/cluster/status", "")).contains("is being rotated");
        a.close();
        a.start("").leme().output("encryption rotate");

        assertThat(providers(a)).hasSize(2);
        assertThat(keyFile(a)).content().doesNotContain(first.name());
        assertThat(stored(a, "early")).startsWith("k8s:enc:secretbox:v1:" + writingKey(a).name());
        assertThat(a.leme().output("settings set --dry-run --event-ttl 2h"))
                .contains("Would change");

        b.start("").writeSecret("late");
        assertThat(a.send("GET", SECRETS, "")).contains("early", "late");
        assertThat(b.send("GET", SECRETS, "")).contains("early", "late");
        try (var store = a.store("gateway")) {
            assertThat(store.kv().get(utf8(RetiredKeys.marker(first))).first()).isPresent();
            // As if a rotation had passed a gateway that was paused.
            store.kv().put(utf8(RetiredKeys.marker(writingKey(b))), utf8(""));
        }
        assertThatThrownBy(() -> b.writeSecret("stale"))
                .hasMessageContainingAll("Conflict", "has been retired");
    }

    @Test
    void aSecretThatNoKeyReadsIsNamedAndTheOldKeyStaysUntilItIsMended() throws Exception {
        TestMachine a = machine("a").found("--encrypt-secrets");
        Entry.Key old = writingKey(a);
        a.writeSecret("damaged");
        a.writeSecret("sound");
        var key = utf8("/registry/secrets/default/damaged");
        String intact = stored(a, "damaged");
        LemeClient store = closer.add(a.store("gateway"));
        store.kv().put(key, ByteSequence.wrap((intact + "x").getBytes(ISO_8859_1)));

        assertThat(a.leme().failure("encryption rotate"))
                .contains("default/damaged", "old keys are kept")
                .doesNotContain("default/sound");
        assertThat(keyFile(a)).content().contains(old.name());

        store.kv().put(key, ByteSequence.wrap(intact.getBytes(ISO_8859_1)));
        a.leme().output("encryption rotate");
        assertThat(keyFile(a)).content().doesNotContain(old.name());
        assertThat(a.send("GET", SECRETS, "")).contains("damaged", "sound");
    }

    @Test
    void aMachineThatHasMissedAChangeByHandGetsTheKey() throws Exception {
        TestMachine a = machine("a").found("--name=a", "--encrypt-secrets");
        TestMachine b = machine("b").join(a.invite(), "--name=b");
        Entry key = GeneratedKeyFile.newKey("key2", new SecureRandom());
        assertEventually(() ->
                assertThat(a.send("POST", "/leme/cluster/settings/show", "{}")).contains("\"b\""));

        GeneratedKeyFile.write(keyFile(a), GeneratedKeyFile.text(List.of(key)));
        assertEventually(() ->
                assertThat(a.sendAs(a.kubeconfig(), "GET", "/readyz", "").body())
                        .contains("[-]encryption-keys"));
        b.send("GET", "/readyz", "");
        b.close();
        assertEventually(() -> a.send("GET", "/readyz", ""));

        b.start("").writeSecret("late");
        assertThat(stored(a, "late")).startsWith("k8s:enc:secretbox:v1:key2:");
    }

    @Test
    void noKeyIsGeneratedThatTheNextStartWouldLack() throws Exception {
        TestMachine a = machine("a").found("--encrypt-secrets=false");
        Path own = folder.resolve("own.yaml");
        Entry key = GeneratedKeyFile.newKey("own", new SecureRandom());
        GeneratedKeyFile.write(own, GeneratedKeyFile.text(List.of(key, new Entry.Unencrypted())));
        a.leme().output("settings set --encryption-provider-config " + own);

        assertThat(a.leme().failure("encryption rotate")).contains("are yours");
        assertThat(keyFile(a)).doesNotExist();
    }

    @Test
    void keysThatAreOlderThanTheDataAreRefused() throws Exception {
        TestMachine a = machine("a").found("--encrypt-secrets");
        a.leme().output("kubeconfig leaked");
        DataDirectory.copy(a.data.resolve("pki"), folder.resolve("first-day"));
        a.leme().output("encryption rotate");
        a.writeSecret("kept");
        a.leme().output("ca replace");
        a.close();
        Files.move(a.data.resolve("cluster"), folder.resolve("lost"));
        Path newest = Files.move(a.data.resolve("pki"), folder.resolve("newest"));
        Files.move(folder.resolve("first-day"), a.data.resolve("pki"));
        String flags = "--bind-address=127.0.0.1 " + a.ports();

        assertThatThrownBy(() -> a.start(flags)).hasMessageContaining("newer keys (generation 2)");

        Path old = Files.move(a.data.resolve("pki"), folder.resolve("first-day"));
        Files.move(newest, a.data.resolve("pki"));
        Files.move(old.resolve("encryption.yaml"), keyFile(a), StandardCopyOption.REPLACE_EXISTING);
        // The store has the newest encryption key, sealed under the newest CA.
        a.start(flags).send("GET", SECRETS + "/kept", "");
        a.close();
        GeneratedKeyFile.write(keyFile(a), GeneratedKeyFile.text(List.of(new Entry.Unencrypted())));
        assertThatThrownBy(() -> a.start(flags)).hasMessageContaining("lacks the encryption key");
        a.start(flags, "--accept-older-keys");
    }
}
