package io.leme.gateway.outbound;

import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.common.file.ReloadedFile;
import io.leme.gateway.configfile.ConfigField;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Reads an EgressSelectorConfiguration. Errors have the texts of kube-apiserver.
public final class EgressSelectorFile {
    private static final List<String> VERSIONS =
            List.of("apiserver.k8s.io/v1beta1", "apiserver.k8s.io/v1alpha1");
    private static final List<String> NAMES =
            List.of(EgressSelector.CLUSTER, EgressSelector.CONTROL_PLANE, "etcd");

    /// The JDK's limit on Linux.
    private static final int MAX_SOCKET_PATH_BYTES = 106;

    private record Configuration(List<Selection> egressSelections) {}

    private record Selection(ConfigField name, Connection connection) {}

    private record Connection(ConfigField proxyProtocol, Transport transport) {}

    private record Transport(ConfigField self, Tcp tcp, Uds uds) {}

    private record Tcp(ConfigField self, ConfigField url, Tls tlsConfig) {}

    private record Uds(ConfigField self, ConfigField udsName) {}

    private record Tls(
            ConfigField self,
            ConfigField caBundle,
            ConfigField clientKey,
            ConfigField clientCert,
            String tlsServerName) {}

    private EgressSelectorFile() {}

    /// Contacts no proxy, because Konnectivity needs the API to start.
    ///
    /// @throws io.leme.gateway.configfile.ConfigFileException if the file can't be used
    /// @throws io.leme.machinery.pki.PkiException if a certificate or key can't be used
    public static EgressSelector read(Path file, DialObserver observer) {
        ConfigField top = ConfigField.read(file);
        var content = top.asKind(Configuration.class, "EgressSelectorConfiguration", VERSIONS);
        Map<String, Optional<EgressProxy>> selections = new HashMap<>();
        Set<String> seen = new HashSet<>();
        for (Selection each : content.egressSelections) {
            ConfigField name = canonical(each.name);
            name.oneOf(NAMES);
            Optional<EgressProxy.Endpoint> endpoint = endpoint(each.connection);
            if (name.text().equals("etcd") && endpoint.isPresent()) {
                each.connection.proxyProtocol.invalid("the gateway supports only Direct for etcd");
            }
            selections.put(
                    name.uniqueText(seen), endpoint.map(at -> new EgressProxy(at, observer)));
        }
        top.requireValid();
        return new EgressSelector(selections);
    }

    private static ConfigField canonical(ConfigField name) {
        String text =
                name.text().equals("master")
                        ? EgressSelector.CONTROL_PLANE
                        : name.text().toLowerCase(Locale.ROOT);
        return new ConfigField(name.path(), TextNode.valueOf(text), name.source());
    }

    /// Empty for `Direct`, and after an error.
    private static Optional<EgressProxy.Endpoint> endpoint(Connection connection) {
        String protocol = connection.proxyProtocol.oneOf(List.of("Direct", "HTTPConnect", "GRPC"));
        Transport transport = connection.transport;
        boolean grpc = protocol.equals("GRPC");
        boolean tcp = transport.tcp.self.isPresent();
        if (!grpc && !protocol.equals("HTTPConnect")) {
            if (protocol.equals("Direct") && transport.self.isPresent()) {
                transport.self.invalid(
                        "direct", "Transport config should be absent for direct connect");
            }
        } else if (!transport.self.isPresent()) {
            transport.self.required("transport must be set for " + protocol);
        } else if (transport.uds.self.isPresent()) {
            transport.tcp.self.check(grpc || !tcp, "TCP and UDS cannot both be set");
            return socket(transport.uds.udsName).map(path -> new EgressProxy.Unix(path, grpc));
        } else if (grpc) {
            transport.uds.self.required("UDS must be set with GRPC");
        } else if (tcp) {
            return tcp(transport.tcp);
        } else {
            transport.tcp.self.required("One of TCP or UDS must be set");
        }
        return Optional.empty();
    }

    private static Optional<Path> socket(ConfigField name) {
        name.check(name.hasText(), "UDSName should be present for UDS connections");
        name.check(!name.text().startsWith("@"), "abstract sockets are not supported");
        name.check(
                name.text().getBytes(StandardCharsets.UTF_8).length <= MAX_SOCKET_PATH_BYTES,
                "is too long for a Unix socket");
        return name.file();
    }

    private static Optional<EgressProxy.Endpoint> tcp(Tcp tcp) {
        Tls tls = tcp.tlsConfig;
        boolean secure = tcp.url.text().startsWith("https://");
        if (!secure && !tcp.url.text().startsWith("http://")) {
            tcp.url.invalidWithoutValue("supported connection protocols are http:// and https://");
            return Optional.empty();
        }
        if (secure && !tls.self.isPresent()) {
            tls.self.required("TLSConfig must be present when using HTTPS");
            return Optional.empty();
        }
        tls.self.check(
                secure || !tls.self.isPresent(),
                "TLSConfig config should not be present when using HTTP");
        Optional<Supplier<DialOptions>> keys = secure ? Optional.of(keys(tls)) : Optional.empty();
        return tcp.url.parsed(HttpUrl::parse).map(url -> new EgressProxy.Tcp(url, keys));
    }

    private static Supplier<DialOptions> keys(Tls tls) {
        tls.clientCert.check(tls.clientCert.hasText(), "Using TLS requires clientCert");
        tls.clientKey.check(tls.clientKey.hasText(), "Using TLS requires clientKey");
        Optional<Path> bundle = existing(tls.caBundle, "config ca bundle");
        Optional<Path> certificate = existing(tls.clientCert, "client cert");
        Optional<Path> key = existing(tls.clientKey, "client key");
        tls.self.requireValid();
        var authorities = bundle.map(PemFiles::reloadedCertificates);
        var identity = new IdentityFiles(certificate.orElseThrow(), key.orElseThrow()).reloaded();
        return () ->
                new DialOptions(
                        Optional.of(authorities.map(ReloadedFile::latest).orElse(List.of())),
                        Optional.of(identity.latest()),
                        tls.tlsServerName,
                        Optional.empty(),
                        Optional.empty(),
                        false);
    }

    private static Optional<Path> existing(ConfigField field, String what) {
        field.check(
                field.file().map(Files::exists).orElse(true), "TLS " + what + " does not exist");
        return field.file();
    }
}
