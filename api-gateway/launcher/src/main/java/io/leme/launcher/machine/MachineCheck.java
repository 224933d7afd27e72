package io.leme.launcher.machine;

import io.leme.gateway.server.StartupException;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.machinery.pki.ClusterKeys;
import io.leme.machinery.pki.PkiException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

/// Refuses a start that would set a machine apart from its cluster.
public final class MachineCheck {
    private static final String NO_COPY =
            "A copied disk is no new member: that needs 'leme member invite' and another"
                    + " --data-dir";

    private MachineCheck() {}

    /// The caller holds the lock of the data directory.
    ///
    /// @param hasStore whether a member has ever claimed the directory of the store
    /// @return the peer URLs of the other members
    /// @throws StartupException with what to do instead
    public static List<String> run(UpSettings settings, boolean hasStore) throws IOException {
        UpDataDirectory data = settings.data();
        var files = new MachineFiles(data);
        if (files.isJoining()) {
            throw new StartupException(
                    data.root() + " has not finished joining; repeat 'leme up --join'");
        }
        files.finishInstallation();
        Optional<MachineFiles.Saved> saved = files.savedWithPeers();
        if (settings.forcesNewCluster()) {
            if (!hasStore) {
                throw new StartupException(
                        "--force-new-cluster: there is no store in " + data.root());
            }
            if (saved.isPresent()) {
                requireSoleSurvivor(saved.get().peers());
                requireKeys(settings);
            }
            return List.of();
        }
        if (saved.isEmpty()) {
            return List.of();
        }
        Optional<String> flag =
                settings.machine().members().orElse(1) > 1
                        ? Optional.of("--members")
                        : settings.machine().singleMachineFlag();
        if (flag.isPresent()) {
            throw new StartupException(
                    "%s: %s belongs to a cluster of several machines"
                            .formatted(flag.get(), data.root()));
        }
        requireSameMember(settings, saved.get());
        requireKeys(settings);
        // Without its store, a member has forgotten its votes and its acknowledged writes.
        if (files.hasServed() && !hasStore) {
            throw new StartupException(
                    ("%s is lost: put it back if you can. Otherwise run 'leme status' on"
                                    + " another machine. If that shows a quorum, run"
                                    + " 'leme member remove %s' there, and join with another"
                                    + " --data-dir")
                            .formatted(data.store(), saved.get().name()));
        }
        return saved.get().peers();
    }

    /// Members that still run could go on as a second cluster, which the same clients trust.
    private static void requireSoleSurvivor(List<String> peers) {
        for (String peer : peers) {
            if (PeerPorts.speaksTls(peer)) {
                throw new StartupException(
                        "--force-new-cluster: the member at "
                                + peer
                                + " is running; start without the flag, or stop all others first");
            }
        }
    }

    /// Two processes with one member's identity would vote twice.
    private static void requireSameMember(UpSettings settings, MachineFiles.Saved saved) {
        String url = settings.advertisedUrl(settings.peerPort());
        String problem;
        if (!settings.machine().name().equals(saved.name())) {
            problem = "not to " + settings.machine().name() + ". " + NO_COPY;
        } else if (!url.equals(saved.peerUrl())) {
            problem =
                    "not at "
                            + url
                            + ". If this machine has a new address, add --moved. "
                            + NO_COPY;
        } else if (!saved.behindNat() && !PeerPorts.isLocal(url)) {
            problem =
                    "which is not an address of this machine. If it has a new one, give that as"
                            + " --bind-address, with --moved. "
                            + NO_COPY;
        } else if (PeerPorts.speaksTls(url)) {
            problem = "which is running already. " + NO_COPY;
        } else {
            return;
        }
        throw new StartupException(
                "%s belongs to member %s at %s, %s"
                        .formatted(settings.data().root(), saved.name(), saved.peerUrl(), problem));
    }

    /// A single machine generates the keys that it lacks. Here they would differ from the others'.
    private static void requireKeys(UpSettings settings) throws IOException {
        try {
            var _ = ClusterKeys.read(settings.data().keys());
        } catch (PkiException e) {
            throw new StartupException(
                    e.getMessage() + "; copy that file from another machine of the cluster", e);
        }
        if (settings.makesKey() && Files.notExists(settings.data().encryption())) {
            throw new StartupException(
                    "--encrypt-secrets: "
                            + settings.data().encryption()
                            + " is missing, and all machines need the same key. Copy it from"
                            + " another one, or use --encryption-provider-config on all");
        }
    }
}
