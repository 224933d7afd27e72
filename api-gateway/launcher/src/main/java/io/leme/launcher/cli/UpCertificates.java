package io.leme.launcher.cli;

import io.leme.gateway.config.FrontProxySettings;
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
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Issues the generated keys and certificates, which one CA signs.
///
/// - `server`: for the gateway's port and the store's client port
/// - `peer`: for the store's peer port, in both directions
/// - `gateway`: the only client from which the store accepts writes
/// - `admin`: may do everything at the gateway, and read the store
public final class UpCertificates {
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

    private UpCertificates() {}

    /// Opens a folder of keys, and creates it with its CA if it is missing.
    static PkiDirectory open(Path folder) {
        return PkiDirectory.open(folder, Clock.systemUTC(), new SecureRandom());
    }

    /// Creates the keys and certificates that are missing or no longer valid.
    ///
    /// @param listenHost host of the ports; certificates name it beside the names of this machine
    /// @param hasToken whether the operator uses a token at the gateway. Then only etcd's clients
    ///   read the certificate, and they support the keys that take no time to generate.
    /// @param advertised further names and addresses of this machine
    static void prepare(
            PkiDirectory keys,
            String listenHost,
            List<IpNetwork> services,
            boolean hasToken,
            List<String> advertised) {
        List<String> hosts = hosts(listenHost);
        List<String> served =
                Stream.concat(hosts.stream(), advertised.stream()).distinct().toList();
        operator(keys);
        CertificateProfile admin =
                hasToken
                        ? CertificateProfile.client(ADMIN_NAME, MASTERS)
                        : CertificateProfile.person(ADMIN_NAME, MASTERS);
        var all = Stream.concat(served.stream(), serviceNames(services).stream()).distinct();
        var _ = keys.identity("server", CertificateProfile.server("leme", all.toList()));
        var _ = keys.identity("peer", CertificateProfile.peer(PEER_NAME, served));
        var _ = keys.identity("gateway", CertificateProfile.client(GATEWAY_NAME));
        var _ = serviceAccounts(keys);
        var _ = keys.identity("admin", admin);
    }

    static void operator(PkiDirectory keys) {
        var _ = keys.identity("operator", CertificateProfile.client(OPERATOR_NAME));
    }

    /// The certificate for aggregated API servers. It has its own CA, because any holder of a
    /// certificate from that CA can impersonate any user.
    static FrontProxySettings frontProxy(PkiDirectory own) {
        String name = "front-proxy-client";
        IdentityFiles client = own.identity("client", CertificateProfile.client(name));
        return new FrontProxySettings(client, own.authorityCertificate(), List.of(name));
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

    /// The names and addresses of the service `kubernetes`, by which pods reach the gateway.
    static List<String> serviceNames(List<IpNetwork> services) {
        List<String> names =
                new ArrayList<>(
                        List.of("kubernetes", "kubernetes.default", "kubernetes.default.svc"));
        names.add("kubernetes.default.svc.cluster.local");
        services.forEach(each -> names.add(serviceAddress(each)));
        return names;
    }

    /// In the JDK's form, in which existing certificates are compared.
    static String serviceAddress(IpNetwork services) {
        return new ServiceNetwork(services).first().address().getHostAddress();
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
