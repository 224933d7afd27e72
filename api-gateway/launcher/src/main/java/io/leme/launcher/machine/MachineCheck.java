package io.leme.launcher.machine;

import io.leme.gateway.server.StartupException;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.machinery.pki.ClusterKeys;
import io.leme.machinery.pki.PkiException;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

/// Refuses a start that would set a machine apart from its cluster.
public final class MachineCheck {
    private MachineCheck() {}

    /// The caller holds the lock of the data directory.
    ///
    /// @return the peer URLs of the other members
    /// @throws StartupException with what to do instead
    public static List<String> run(UpSettings settings) throws IOException {
        UpDataDirectory data = settings.data();
        var files = new MachineFiles(data);
        if (files.isJoining()) {
            throw new StartupException(
                    data.root() + " has not finished joining; repeat 'leme up --join'");
        }
        files.finishInstallation();
        if (settings.machine().forced()) {
            if (Files.notExists(data.store())) {
                throw new StartupException("--force-new-cluster: there is no " + data.store());
            }
            return List.of();
        }
        Optional<MachineFiles.Saved> saved = files.saved().filter(each -> !each.peers().isEmpty());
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
        return saved.get().peers();
    }

    /// Two processes with one member's identity would vote twice.
    private static void requireSameMember(UpSettings settings, MachineFiles.Saved saved) {
        String url = settings.advertisedUrl(settings.peerPort());
        String problem;
        if (!url.equals(saved.peerUrl()) || !settings.machine().name().equals(saved.name())) {
            problem = "not to %s at %s".formatted(settings.machine().name(), url);
        } else if (PeerPorts.speaksTls(url)) {
            problem = "which is running already";
        } else if (!isOfThisMachine(settings.host())) {
            problem = "which is not an address of this machine";
        } else {
            return;
        }
        throw new StartupException(
                "%s belongs to member %s at %s, %s. "
                                .formatted(
                                        settings.data().root(),
                                        saved.name(),
                                        saved.peerUrl(),
                                        problem)
                        + "A copied or moved disk is no new member: run 'leme member invite',"
                        + " and join with an empty --data-dir");
    }

    private static boolean isOfThisMachine(String host) {
        try (var _ = new DatagramSocket(0, InetAddress.getByName(host))) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// A single machine generates the keys that it lacks. Here they would differ from the others'.
    private static void requireKeys(UpSettings settings) throws IOException {
        try {
            var _ = ClusterKeys.read(settings.data().keys());
        } catch (PkiException e) {
            throw new StartupException(
                    e.getMessage() + "; copy that file from another machine of the cluster", e);
        }
        if (settings.gateway().makesKey() && Files.notExists(settings.data().encryption())) {
            throw new StartupException(
                    "--encrypt-secrets: "
                            + settings.data().encryption()
                            + " is missing, and all machines need the same key. Copy it from"
                            + " another one, or use --encryption-provider-config on all");
        }
    }
}
