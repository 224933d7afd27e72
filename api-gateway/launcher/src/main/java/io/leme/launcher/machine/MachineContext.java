package io.leme.launcher.machine;

import io.leme.gateway.encryption.Encryption;
import io.leme.launcher.flag.MachineSettings;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.ClusterKeys;
import io.leme.machinery.workqueue.PeriodicTask;
import java.io.IOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/// What a running `leme up` provides to this package.
///
/// @param rehearsal whether the store was restored with `--rehearsal`
/// @param gatewayPort the one that was opened
/// @param encryption of the gateway; empty until that serves
public record MachineContext(
        StartFlags start,
        boolean rehearsal,
        int gatewayPort,
        Keys keys,
        Checks checks,
        ClusterStore store,
        Supplier<Optional<Encryption>> encryption,
        InstantSource clock,
        SecureRandom random) {
    /// The keys of this machine.
    public interface Keys {
        /// Reads the keys that all machines share, and creates those that no start has needed.
        ClusterKeys shared() throws IOException;

        /// Runs a task that replaces the shared keys, and renews all that depends on them.
        void replace(PeriodicTask.Task task) throws IOException;

        /// A kubeconfig with a new certificate that only gateways accept.
        UserKubeconfig kubeconfig(String server, CertificateProfile user, Duration validity)
                throws IOException;
    }

    /// A kubeconfig, and the certificate in it.
    public record UserKubeconfig(String text, X509Certificate certificate) {}

    /// All methods throw a [io.leme.gateway.server.StartupException] with what is wrong.
    public interface Checks {
        /// Reads the files that settings name, and the flags of the store.
        void check(UpSettings settings);

        /// Shows that the archive of the next settings could restore the cluster.
        void checkArchive(SavedFlags current, SavedFlags next, UpDataDirectory data);

        /// Shows that an administrator could work with these flags.
        void tryOut(SavedFlags shared, UpDataDirectory data);
    }

    public UpSettings settings() {
        return start.settings();
    }

    UpDataDirectory data() {
        return settings().data();
    }

    MachineSettings machine() {
        return settings().machine();
    }

    MachineFiles files() {
        return new MachineFiles(data());
    }

    /// The same, once the gateway has opened its port.
    public MachineContext with(int port, Supplier<Optional<Encryption>> ofGateway) {
        return new MachineContext(
                start, rehearsal, port, keys, checks, store, ofGateway, clock, random);
    }

    boolean isWritable() {
        return settings().api().activity().writable();
    }

    String gatewayUrl() {
        return settings().advertisedUrl(gatewayPort);
    }

    /// That of the load balancer if there is one, or else [#gatewayUrl].
    String clusterUrl() {
        return machine()
                .loadBalancer()
                .map(host -> "https://" + (host.contains(":") ? host : host + ":" + gatewayPort))
                .orElseGet(this::gatewayUrl);
    }

    String peerUrl() {
        return settings().advertisedUrl(settings().peerPort());
    }

    boolean hasLocalMembers() {
        return Files.exists(data().members());
    }

    /// Why no other machine can join.
    Optional<String> whySingle() {
        if (hasLocalMembers()) {
            return Optional.of("the members of 'leme up --members' are fixed, and on one machine");
        }
        if (Files.exists(data().backupMarker())) {
            return Optional.of(
                    "this is a copy from --from; use 'leme snapshot restore --up-data-dir'");
        }
        Optional<String> flag = machine().singleMachineFlag();
        if (flag.isPresent()) {
            return Optional.of("start 'leme up' again without " + flag.get());
        }
        if (machine().address().isEmpty()) {
            return Optional.of(
                    "start 'leme up' again with a --bind-address that other machines reach");
        }
        return settings().peerPort() == 0
                ? Optional.of("start 'leme up' again with a fixed --peer-port")
                : Optional.empty();
    }
}
