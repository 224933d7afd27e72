package io.leme.gateway.aggregation;

import io.leme.common.tls.Identity;
import io.leme.gateway.outbound.DialOptions;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.gateway.outbound.OutboundClient;
import io.leme.gateway.outbound.OutboundRequest;
import io.leme.gateway.webhook.ServiceResolver;
import io.leme.machinery.backend.ServiceBackend;
import io.leme.machinery.pki.ClientTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Connects to an aggregated API server, with the gateway's current certificate.
///
/// Threads: any.
public final class RemoteConnections {

    private final OutboundClient client = new OutboundClient();
    private final RemoteApi api;
    private final ServiceResolver services;
    private final Supplier<Optional<Identity>> identity;

    private volatile boolean enabled;
    private volatile @Nullable List<X509Certificate> authorities;

    /// @param identity gives the certificate of the front proxy for each request
    RemoteConnections(
            RemoteApi api, ServiceResolver services, Supplier<Optional<Identity>> identity) {
        this.api = api;
        this.services = services;
        this.identity = identity;
    }

    /// Lets requests through, once the availability check has found the service.
    void enable() {
        enabled = true;
    }

    ServiceBackend backend() throws IOException {
        return services.backend(api.service());
    }

    public OutboundClient client() {
        return client;
    }

    /// A `GET` for the current backend of the service. A program on this machine is not verified.
    ///
    /// @param target path and query, encoded
    public OutboundRequest request(String target) throws IOException {

        if (!enabled) {
            throw new IOException("the server has not been reached yet");
        }
        return switch (backend()) {
            case ServiceBackend.Network network ->
                    request(network.address(), !api.insecure(), target);
            case ServiceBackend.LocalProgram program -> request(program.address(), false, target);
            case ServiceBackend.SimulatedPod _ ->
                    throw new IOException(api.service().authority() + " has only simulated pods");
        };
    }

    private OutboundRequest request(InetSocketAddress address, boolean verified, String target)
            throws IOException {
        String[] parts = target.split("\\?", 2);
        return OutboundRequest.get(
                HttpUrl.of("https", address).with(parts[0], parts.length == 1 ? "" : parts[1]),
                new DialOptions(
                        verified ? Optional.of(authorities()) : Optional.empty(),
                        identity.get(),
                        api.service().host(),
                        Optional.of(address),
                        Optional.empty(),
                        true,
                        services.egressTo(api.service())));
    }

    private List<X509Certificate> authorities() throws IOException {
        try {
            if (authorities == null) {
                authorities = ClientTls.bundle(Base64.getMimeDecoder().decode(api.caBundle()));
            }
            return authorities;
        } catch (CertificateException | IllegalArgumentException unreadable) {
            throw new IOException("its caBundle: " + unreadable.getMessage(), unreadable);
        }
    }
}
