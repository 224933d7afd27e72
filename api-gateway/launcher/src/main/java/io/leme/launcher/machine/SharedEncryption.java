package io.leme.launcher.machine;

import io.leme.gateway.encryption.EncryptionConfig;
import io.leme.gateway.encryption.EncryptionFile;
import io.leme.gateway.encryption.GeneratedKeyFile;
import io.leme.gateway.encryption.LoadedKeys;
import io.leme.machinery.pki.ClusterKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps `pki/encryption.yaml` equal to the keys that the cluster has published, and checks whether
/// this machine and the others can read each other's values.
///
/// Threads: one at a time.
final class SharedEncryption {
    private static final Logger LOG = LoggerFactory.getLogger(SharedEncryption.class);

    private final MachineContext context;
    private final MachineFiles files;
    private final Path file;
    private final SealedValue<Content> stored;

    /// How far a [KeyRotation] has come.
    enum Step {
        NEW_KEY_READS,
        NEW_KEY_WRITES,
        DONE
    }

    /// @param text of the file
    record Content(String text, Step step) {}

    /// The published version that was last written to the file.
    record Installed(String id, Step step) {}

    SharedEncryption(MachineContext context) {
        this.context = context;

        this.files = context.files();
        this.file = context.data().encryption();
        this.stored = new SealedValue<>(context, "leme/cluster/encryption", Content.class);
    }

    /// Installs the published keys. An edit of the file lasts until others are published.
    void follow(ClusterKeys keys) throws IOException {
        Installed now = installed();
        var version =
                stored.follow(
                        keys,
                        Files.exists(file) ? now.id() : "",
                        () -> new Content(Files.readString(file), now.step()));
        if (version.isPresent()) {
            Content content = version.get().content().orElseThrow();
            if (!isEditedSince(content)) {
                GeneratedKeyFile.write(file, content.text());
            }
            files.save(new Installed(version.get().id(), content.step()));
            LOG.info("Installed the cluster's encryption keys");
        }
    }

    /// Whether the file was edited after the keys were published, and so must not be replaced. A
    /// restored or joined machine has no record of that, so it checks whether the cluster has
    /// served last with the file's keys.
    private boolean isEditedSince(Content published) throws IOException {
        if (published.step() != Step.DONE
                || files.encryption().isPresent()
                || Files.notExists(file)
                || !context.settings().encryption().generated()) {
            return false;
        }
        LoadedKeys own = LoadedKeys.of(configured());
        return newest(MachineFacts.readAll(context.store()))
                .filter(each -> each.encryption().keys().equals(own))
                .isPresent();
    }

    private static Optional<MachineFacts> newest(List<MachineFacts> all) {
        return all.stream().max(Comparator.comparingLong(each -> each.encryption().change()));
    }

    Installed installed() throws IOException {
        return files.encryption().orElse(new Installed("", Step.DONE));
    }

    /// @return false if another change has come first
    boolean publish(Content content, ClusterKeys keys) throws IOException {
        return stored.write(content, keys);
    }

    /// The configuration on disk, which a start would load.
    EncryptionConfig configured() {
        return EncryptionFile.read(context.settings().encryption());
    }

    /// Why a machine must not begin to serve with these keys.
    ///
    /// @param all the facts of all machines that have served this data
    static Optional<String> objection(String name, LoadedKeys own, List<MachineFacts> all) {
        Optional<MachineFacts> newest = newest(all);
        if (newest.filter(each -> !own.reads(each.encryption().keys())).isPresent()) {
            return Optional.of(
                    "it lacks the encryption key with which "
                            + newest.get().name()
                            + " has written");
        }
        long change = changeOf(name, own, all);
        return unreadable(
                name, own, all, each -> each.encryption().change() > change || each.isRunning());
    }

    /// Why a serving machine is not ready. If two machines disagree, only the one that changed its
    /// keys later becomes unready, so that one wrong file does not take all machines from a load
    /// balancer.
    static Optional<String> fault(String name, LoadedKeys own, List<MachineFacts> all) {
        long change = changeOf(name, own, all);
        return unreadable(
                name, own, all, each -> each.encryption().change() < change && each.isRunning());
    }

    /// Names another machine that counts, and could not read what this one writes.
    private static Optional<String> unreadable(
            String name, LoadedKeys own, List<MachineFacts> all, Predicate<MachineFacts> counts) {
        return all.stream()
                .filter(each -> !each.name().equals(name) && !each.encryption().keys().reads(own))
                .filter(counts)
                .findFirst()
                .map(other -> other.name() + " lacks the encryption key with which it would write");
    }

    /// The sequence number of these keys: the stored one, or the next one if the keys are new.
    static long changeOf(String name, LoadedKeys own, List<MachineFacts> all) {
        return all.stream()
                .filter(each -> each.name().equals(name) && each.encryption().keys().equals(own))
                .map(each -> each.encryption().change())
                .findFirst()
                .orElseGet(
                        () -> 1 + newest(all).map(each -> each.encryption().change()).orElse(0L));
    }
}
