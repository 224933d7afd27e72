package io.leme.launcher.cli;

import io.leme.gateway.config.KubeletSettings;
import io.leme.gateway.kind.network.ServiceNetwork;
import io.leme.gateway.server.AdvertisedAddress;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.format.IpNetwork;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The keys and certificates of `leme up`, in one directory and signed by one CA.
///
/// @param authority certificate of the CA
/// @param server for the gateway's port and the store's client port
/// @param peer for the store's peer port, in both directions
/// @param gateway client certificate of the gateway, the only one that the store accepts writes
///   from
/// @param serviceAccounts key that signs service account tokens
/// @param admin client certificate of the administrator, who may do everything at the gateway and
///   read the store
public record UpCertificates(
        Path authority,
        IdentityFiles server,
        IdentityFiles peer,
        IdentityFiles gateway,
        IdentityFiles serviceAccounts,
        IdentityFiles admin) {
    /// Common name of the only client that may write to the store.
    public static final String GATEWAY_NAME = "leme-gateway";

    static final String ADMIN_NAME = "leme-admin";

    /// Common name of the client that may save snapshots and change members, but no keys.
    static final String OPERATOR_NAME = "leme-operator";

    /// The only common name that the peer port accepts.
    static final String PEER_NAME = "leme-peer";

    static final String MASTERS = "system:masters";

    static final User ADMIN = User.authenticated(ADMIN_NAME, "", List.of(MASTERS));

    private static final Logger LOG = LoggerFactory.getLogger(UpCertificates.class);

    /// Creates the keys and certificates that are missing or no longer valid.
    ///
    /// @param listenHost host of the ports; certificates name it beside the names of this machine
    /// @param hasToken whether the operator uses a token at the gateway. Then only etcd's clients
    ///   read the certificate, and they support the keys that take no time to generate.
    /// @param advertised further names and addresses of this machine
    static UpCertificates prepare(
            PkiDirectory keys,
            String listenHost,
            List<IpNetwork> services,
            boolean hasToken,
            String... advertised) {
        List<String> hosts = hosts(listenHost);
        List<String> served =
                Stream.concat(hosts.stream(), Stream.of(advertised)).distinct().toList();
        var _ = keys.identity("operator", CertificateProfile.client(OPERATOR_NAME));
        CertificateProfile admin =
                hasToken
                        ? CertificateProfile.client(ADMIN_NAME, MASTERS)
                        : CertificateProfile.person(ADMIN_NAME, MASTERS);
        return new UpCertificates(
                keys.authorityCertificate(),
                keys.identity(
                        "server",
                        CertificateProfile.server("leme", withServiceNames(served, services))),
                keys.identity("peer", CertificateProfile.peer(PEER_NAME, served)),
                keys.identity("gateway", CertificateProfile.client(GATEWAY_NAME)),
                serviceAccounts(keys),
                keys.identity("admin", admin));
    }

    /// The key that signs service account tokens. Its certificate only carries the public key.
    static IdentityFiles serviceAccounts(PkiDirectory keys) {
        return keys.signingKey(
                "service-accounts", CertificateProfile.client("leme-service-accounts"));
    }

    /// The gateway's client certificate for kubelets, with the name that kubeadm gives it. It is
    /// issued when it is first needed, so that no start waits for it.
    static IdentityFiles kubeletClient(PkiDirectory keys) {
        return keys.identity(
                "kubelet-client", CertificateProfile.client(KubeletSettings.CLUSTER_USER));
    }

    /// Adds the names and the address of the service `kubernetes`, by which pods reach the gateway.
    static List<String> withServiceNames(List<String> hosts, List<IpNetwork> services) {
        Stream<String> names =
                Stream.of(
                        "kubernetes",
                        "kubernetes.default",
                        "kubernetes.default.svc",
                        "kubernetes.default.svc.cluster.local");
        // In the JDK's form, in which existing certificates are compared.
        Stream<String> addresses =
                services.stream()
                        .map(each -> new ServiceNetwork(each).first().address().getHostAddress());
        return Stream.concat(hosts.stream(), Stream.concat(names, addresses)).distinct().toList();
    }

    /// Host names and addresses by which this machine is reached locally and from its network.
    static List<String> hosts(String listenHost) {
        List<String> hosts = new ArrayList<>(List.of("localhost", "127.0.0.1", "::1"));
        try {
            hosts.add(InetAddress.getLocalHost().getHostName());
        } catch (UnknownHostException e) {
            LOG.debug("This machine has no name that it knows of", e);
        }
        hosts.add(AdvertisedAddress.of(listenHost));
        return hosts.stream().distinct().toList();
    }
}
