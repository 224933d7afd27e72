package io.leme.launcher.machine;

import io.leme.client.LemeClient;
import io.leme.gateway.encryption.Encryption;
import io.leme.gateway.encryption.LoadedKeys;
import io.leme.launcher.machine.SharedEncryption.Step;
import io.leme.machinery.pki.ClusterKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A running machine's part in what all must agree on: it installs the settings and encryption keys
/// that are published, and reports its [MachineFacts].
///
/// Threads: any. Changes hold the monitor, so that no round comes between a read and its write.
final class SharedState {
    private final MachineContext context;
    private final LemeClient client;
    private final String publicKey;
    private final SharedSettings settings;
    private final SharedEncryption encryption;
    private volatile List<MachineFacts> facts = List.of();
    private volatile Optional<String> fault = Optional.empty();
    private volatile boolean rotating;
    private boolean helped;

    SharedState(MachineContext context, LemeClient client, String publicKey) throws IOException {
        this.context = context;
        this.client = client;
        this.publicKey = publicKey;
        this.settings = new SharedSettings(context, client);
        this.encryption = new SharedEncryption(context, client);
    }

    SharedSettings settings() {
        return settings;
    }

    SharedEncryption encryption() {
        return encryption;
    }

    /// The facts that the last round has read. Returning them needs no quorum.
    List<MachineFacts> facts() {
        return facts;
    }

    /// Why this machine is not ready.
    Optional<String> fault() {
        return fault;
    }

    boolean isRotating() {
        return rotating;
    }

    /// The digests that machines compare, under the names of release 0.5.
    synchronized Map<String, String> digests() throws IOException {
        Map<String, String> digests = new TreeMap<>(settings.loaded());
        if (context.settings().encryption().generated()) {
            String hash =
                    context.encryption()
                            .get()
                            .map(Encryption::configuration)
                            .orElseGet(encryption::configured)
                            .hash();
            if (!hash.isEmpty()) {
                digests.put("pki/encryption.yaml", hash.replace("sha256:", ""));
            }
        }
        return digests;
    }

    synchronized void round(ClusterKeys keys, ClusterRecord record) throws IOException {
        settings.follow(keys);
        encryption.follow(keys);
        rotating = encryption.installed().step() != Step.DONE;
        Optional<Encryption> gateway = context.encryption().get();
        if (gateway.isEmpty()) {
            return;
        }
        if (context.settings().encryption().generated()) {
            gateway.get().reload();
        }
        String name = context.settings().machine().name();
        LoadedKeys loaded = LoadedKeys.of(gateway.get().configuration());
        List<MachineFacts> all = MachineFacts.readAll(client);
        fault = SharedEncryption.fault(name, loaded, all);
        var own =
                new MachineFacts(
                        name,
                        publicKey,
                        context.gatewayUrl(),
                        settings.facts(),
                        new MachineFacts.Encryption(
                                loaded,
                                SharedEncryption.changeOf(name, loaded, all),
                                context.settings().encryption().generated(),
                                fault.orElse(""),
                                false));
        if (!all.contains(own)) {
            own.writeTo(client);
            all = MachineFacts.readAll(client);
        }
        for (MachineFacts each : all) {
            if (record.find(machine -> machine.name().equals(each.name())).isEmpty()) {
                each.deleteFrom(client);
            }
        }
        facts = all.stream().filter(each -> record.find(each::isOf).isPresent()).toList();
        helpWaiting(own, keys);
    }

    /// Publishes hand-edited keys once all running machines have them, so that a machine that was
    /// off gets them too.
    private void helpWaiting(MachineFacts own, ClusterKeys keys) throws IOException {
        boolean needed =
                facts.stream()
                        .anyMatch(
                                each -> each.encryption().waits() && each.encryption().generated());
        if (needed
                && !helped
                && !rotating
                && own.encryption().generated()
                && !own.encryption().keys().fingerprints().isEmpty()
                && LoadedKeys.of(encryption.configured()).equals(own.encryption().keys())
                && facts.stream()
                        .allMatch(each ->
                                each.encryption().keys().equals(own.encryption().keys())
                                        || !each.isRunning())) {
            String text = Files.readString(context.settings().data().encryption());
            var _ = encryption.publish(new SharedEncryption.Content(text, Step.DONE), keys);
            helped = true;
        }
        helped &= needed;
    }

    /// Refuses a change that some machine would never get.
    void requireAllFollow(ClusterKeys keys, ClusterRecord record) {
        for (ClusterRecord.Machine machine : record.machines()) {
            if (facts.stream().noneMatch(each -> each.isOf(machine))) {
                throw Admissions.conflict(
                        machine.name()
                                + " has an earlier release, or has not started yet; upgrade, start"
                                + " or remove it");
            }
        }
        if (keys.phase() == ClusterKeys.Phase.OLD_KEYS_SIGN) {
            throw Admissions.conflict(
                    "the CA is being replaced; first run 'leme ca replace' again");
        }
    }
}
