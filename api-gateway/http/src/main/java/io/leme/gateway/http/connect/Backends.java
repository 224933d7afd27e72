package io.leme.gateway.http.connect;

import io.leme.gateway.config.KubeletSettings;
import io.leme.gateway.http.wire.BackendConnection;
import io.leme.gateway.outbound.EgressProxy;
import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;

/// Opens connections to kubelets, and to the targets of proxies.
///
/// @param proxyable whether a proxy may connect to an address
/// @param egress carries all these connections
public record Backends(
        KubeletSettings settings,
        Tls tls,
        Predicate<InetAddress> proxyable,
        Optional<EgressProxy> egress) {
    private static final Duration PROXY_CONNECT_TIMEOUT = Duration.ofSeconds(30);

    /// The TLS contexts of the connections.
    public interface Tls {
        /// With the gateway's client certificate.
        ///
        /// @param verified false to accept any certificate, whatever the settings say
        SSLContext forKubelets(boolean verified) throws IOException;

        /// Presents no client certificate and does not verify the server's, as kube-apiserver's
        /// proxy.
        SSLContext forProxies() throws IOException;
    }

    /// Proxies refuse loopback, link-local and multicast addresses, as in kube-apiserver.
    ///
    /// @param bind gives a user the role for the API of kubelets
    public static Backends of(
            KubeletSettings settings, Consumer<String> bind, Optional<EgressProxy> egress) {
        var tls = new KubeletTls(settings, bind);
        return new Backends(
                settings, tls, address -> new IpAddress(address).isGlobalUnicast(), egress);
    }

    BackendConnection toKubelet(InetSocketAddress address, boolean verified) throws IOException {
        return BackendConnection.open(
                address,
                address.getHostString(),
                Optional.of(tls.forKubelets(verified)),
                settings.timeout(),
                egress);
    }

    BackendConnection toProxyTarget(InetSocketAddress address, boolean secure) throws IOException {
        return BackendConnection.open(
                address,
                address.getHostString(),
                secure ? Optional.of(tls.forProxies()) : Optional.empty(),
                PROXY_CONNECT_TIMEOUT,
                egress);
    }

    /// Resolves a host once, so that the connection goes to an address that was checked.
    ///
    /// @throws ApiException BadRequest if a proxy may not connect to one of its addresses
    InetSocketAddress proxyTarget(String host, int port) {
        try {
            List<InetAddress> addresses = List.of(InetAddress.getAllByName(host));
            if (!addresses.stream().allMatch(proxyable)) {
                throw addressNotAllowed();
            }
            return new InetSocketAddress(addresses.getFirst(), port);
        } catch (UnknownHostException _) {
            throw ApiErrors.badRequest("lookup " + host + ": no such host");
        }
    }

    static ApiException addressNotAllowed() {
        return ApiErrors.badRequest("address not allowed");
    }

    /// The value of a `Host` field.
    static String authority(InetSocketAddress address) {
        String host = address.getHostString();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
    }
}
