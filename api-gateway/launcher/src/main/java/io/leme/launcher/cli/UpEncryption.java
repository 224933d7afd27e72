package io.leme.launcher.cli;

import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyValue;
import io.leme.common.file.DurableFiles;
import io.leme.gateway.config.EncryptionSettings;
import io.leme.gateway.encryption.EncryptionConfig;
import io.leme.gateway.encryption.EncryptionConfig.Entry;
import io.leme.gateway.encryption.EncryptionFile;
import io.leme.gateway.encryption.GeneratedKeyFile;
import io.leme.gateway.encryption.LoadedKeys;
import io.leme.gateway.server.StartupException;
import io.leme.launcher.flag.UpBackup;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.machine.BackupManifest;
import io.leme.launcher.machine.ClusterStore;
import io.leme.launcher.machine.MachineFiles;
import io.leme.machinery.meta.GroupResource;
import io.leme.store.archive.format.ArchiveKeys;
import io.leme.store.archive.format.BackupFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The steps of a start that concern encryption at rest.
final class UpEncryption {
    private UpEncryption() {}

    /// Gives an empty cluster a key for its Secrets. Has to be called before the store is made, so
    /// that a start that is killed leaves no store without a key.
    static void foundIfEmpty(UpSettings settings) throws IOException {
        UpDataDirectory data = settings.data();
        if (settings.from().isPresent()
                || settings.follows()
                || !isEmpty(data.store())
                || !isEmpty(data.members())) {
            return;
        }
        EncryptionSettings encryption = settings.encryption();
        if (LoadedKeys.of(EncryptionFile.read(encryption)).encrypts(EncryptionConfig.KEYS)) {
            throw new StartupException(
                    "--encryption-provider-config: " + EncryptionConfig.EXEMPT_KEYS);
        }
        boolean isDecided = settings.machine().flags().shared().containsKey("--encrypt-secrets");
        if (encryption.generated() && !isDecided) {
            GeneratedKeyFile.createIfAbsent(data.encryption());
        }
    }

    /// The directory may be a disk that is mounted for the store, with hidden files such as
    /// `.keep`.
    private static boolean isEmpty(Path directory) throws IOException {
        return Files.notExists(directory)
                || DurableFiles.children(directory).stream()
                        .map(each -> String.valueOf(each.getFileName()))
                        .allMatch(name -> name.equals("lost+found") || name.startsWith("."));
    }

    /// An encrypted archive has the generated key of its Secrets.
    private static void takeKeyOfArchive(UpSettings settings, ClusterStore store)
            throws IOException {
        if (settings.from().orElse(null) instanceof UpBackup.OfArchive archive
                && archive.keyFile().isPresent()
                && Files.notExists(settings.data().encryption())) {
            var sealed = store.client().kv().get(ByteSequence.utf8(ArchivedManifest.KEY)).first();
            if (sealed.isPresent()) {
                var backup = new BackupFile(ArchiveKeys.read(archive.keyFile().get()));
                String keys =
                        BackupManifest.parse(backup.open(sealed.get().value().array()))
                                .encryption();
                if (!keys.isEmpty()) {
                    GeneratedKeyFile.write(settings.data().encryption(), keys);
                }
            }
        }
    }

    /// Refuses to serve Secrets without the generated key that they need. A copy of another cluster
    /// is served all the same, because its other objects are of use.
    ///
    /// @param isAlone whether no other machine has to have the same keys
    static void requireKeys(UpSettings settings, ClusterStore store, boolean isAlone)
            throws IOException {
        takeKeyOfArchive(settings, store);
        if (settings.machine().acceptsOlderKeys()
                || settings.follows()
                || Files.exists(settings.data().backupMarker())) {
            return;
        }
        List<KeyValue> secrets =
                store.page(settings.gateway().store().prefix() + "/secrets/", "").stream()
                        .filter(secret -> EncryptionConfig.isEncrypted(secret.value().array()))
                        .toList();
        Path file = settings.data().encryption();
        List<Entry> loaded = providers(settings.encryption());
        if (!settings.encryption().generated()) {
            List<String> known = loaded.stream().map(Entry::fingerprint).toList();
            if (providers(EncryptionSettings.generated(file)).stream()
                    .anyMatch(each ->
                            !known.contains(each.fingerprint()) && opensAny(each, secrets))) {
                throw unreadable(
                        "--encryption-provider-config lacks their key. Add the providers of %s"
                                .formatted(file));
            }
        } else if (!secrets.isEmpty()
                && loaded.stream()
                        .noneMatch(each -> each instanceof Entry.Kms || opensAny(each, secrets))) {
            throw unreadable(
                    file
                            + (Files.exists(file) ? " has other keys" : " is missing")
                            + ". Put theirs there, or give --encryption-provider-config");
        } else if (isAlone
                && new MachineFiles(settings.data())
                        .hasEncrypted(new GroupResource("", "secrets"))) {
            // No Secret needs a key that is lost, and the next one must not be stored in clear.
            GeneratedKeyFile.createIfAbsent(file);
        }
    }

    private static List<Entry> providers(EncryptionSettings settings) {
        return EncryptionFile.read(settings).rules().stream()
                .flatMap(rule -> rule.providers().stream())
                .toList();
    }

    private static boolean opensAny(Entry provider, List<KeyValue> values) {
        return provider instanceof Entry.Key key
                && values.stream()
                        .anyMatch(each -> key.opens(each.key().toUtf8(), each.value().array()));
    }

    private static StartupException unreadable(String remedy) {
        return new StartupException(
                "the Secrets in the store are encrypted, and "
                        + remedy
                        + ". With --accept-older-keys it serves, but they are unreadable");
    }
}
