package io.leme.launcher.machine;

import io.leme.client.kv.ByteSequence;
import io.leme.gateway.encryption.LoadedKeys;
import java.io.IOException;
import java.util.List;

/// The settings and encryption keys that a machine has loaded. Each machine keeps them current
/// under its own key in the store. Release 0.5 writes none.
///
/// @param publicKey distinguishes the machine from an earlier one with the same name
record MachineFacts(
        String name, String publicKey, String gateway, Settings settings, Encryption encryption) {
    private static final String PREFIX = "leme/cluster/machines/";

    /// The machine's settings. Each list holds names of flags.
    ///
    /// @param seen the id of the cluster's settings that it has installed or refused
    /// @param refusal why it has not installed them; empty if it has
    /// @param pending take effect with its next start
    /// @param stated on its command line or in its file
    /// @param remembered in force only because of its last start
    /// @param joined whether it has inherited flags
    /// @param overridden stated in another way than the cluster's settings have them
    record Settings(
            String seen,
            String refusal,
            List<String> pending,
            List<String> stated,
            List<String> remembered,
            boolean joined,
            List<String> overridden) {}

    /// @param keys with which it has served last
    /// @param change a sequence number; the machine that changed its keys last has the highest
    /// @param generated whether they are those of `pki/encryption.yaml`
    /// @param fault why it is not ready; empty if it is
    /// @param waits whether it waits for other keys before it serves
    record Encryption(
            LoadedKeys keys, long change, boolean generated, String fault, boolean waits) {}

    static List<MachineFacts> readAll(ClusterStore store) throws IOException {
        return store.list(PREFIX, MachineFacts.class);
    }

    void writeTo(ClusterStore store) throws IOException {
        store.put(PREFIX + name, RecordJson.write(this));
    }

    void deleteFrom(ClusterStore store) {
        var _ = store.client().kv().delete(ByteSequence.utf8(PREFIX + name));
    }

    boolean isOf(ClusterRecord.Machine machine) {
        return machine.name().equals(name) && machine.publicKey().equals(publicKey);
    }

    /// Whether its gateway has opened its port. May take seconds.
    boolean isRunning() {
        return !encryption.waits && PeerPorts.speaksTls(gateway);
    }
}
