package io.leme.gateway.aggregation;

import io.leme.gateway.webhook.ServiceReference;
import io.leme.gateway.webhook.ServiceResolver;
import io.leme.machinery.backend.ServiceBackend;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.Identity;
import io.leme.machinery.pki.PkiException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Connects to an aggregated API server, with the gateway's present certificate.
///
/// Threads: the one that checks the server calls [#renew], before any other uses the connections.
public final class RemoteConnections {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteConnections.class);
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(5);
    private static final Duration SHORTEST_CLIENT = Duration.ofMinutes(1);

    private final RemoteApi api;
    private final ServiceResolver services;
    private final Supplier<Optional<Identity>> identity;
    private volatile @Nullable Prepared prepared;

    /// Whether the service has last led to a program on this machine.
    private volatile boolean local;

    /// @param local whether they are for such a program, and so verify no certificate
    private record Prepared(
            Optional<Identity> identity,
            boolean local,
            SSLContext tls,
            HttpClient client,
            Instant made) {}

    /// @param identity reads the certificate of the front proxy
    RemoteConnections(
            RemoteApi api, ServiceResolver services, Supplier<Optional<Identity>> identity) {
        this.api = api;
        this.services = services;
        this.identity = identity;
    }

    /// Makes the client, and a new one if the certificate has changed. While its files can't be
    /// read, the previous one stays.
    ///
    /// @param failing whether the server has not answered. The client is then replaced from time to
    ///   time, because its connection may lead to a pod that is gone
    /// @throws GeneralSecurityException if the `caBundle` can't be read
    /// @throws PkiException if there is no previous certificate
    void renew(boolean failing, Instant now) throws GeneralSecurityException, IOException {
        Prepared before = prepared;
        Optional<Identity> present;
        try {
            present = identity.get();
        } catch (PkiException unreadable) {
            if (before == null) {
                throw unreadable;
            }
            LOG.warn("Keeping the certificate for {}: {}", api.name(), unreadable.getMessage());
            return;
        }
        boolean toProgram = local;
        if (before == null
                || before.local() != toProgram
                || !before.identity().equals(present)
                || (failing && now.isAfter(before.made().plus(SHORTEST_CLIENT)))) {
            SSLContext tls = toProgram ? ClientTls.trustingAll(present) : context(present);
            prepared =
                    new Prepared(
                            present,
                            toProgram,
                            tls,
                            api.service().client(tls).connectTimeout(CONNECT_LIMIT).build(),
                            now);
        }
    }

    private SSLContext context(Optional<Identity> own)
            throws GeneralSecurityException, IOException {
        return api.insecure()
                ? ClientTls.trustingAll(own)
                : ClientTls.trusting(
                        ClientTls.bundle(Base64.getMimeDecoder().decode(api.caBundle())), own);
    }

    /// Where the next request goes. The host name is the one that the server's certificate needs.
    public InetSocketAddress address() throws IOException {
        ServiceBackend backend = services.backend(api.service());
        local = backend instanceof ServiceBackend.LocalProgram;
        InetSocketAddress found =
                switch (backend) {
                    case ServiceBackend.Network network -> network.address();
                    case ServiceBackend.LocalProgram program -> program.address();
                    case ServiceBackend.SimulatedPod _ ->
                            throw new IOException(
                                    "only simulated pods stand behind "
                                            + api.service().authority());
                };
        return new InetSocketAddress(
                InetAddress.getByAddress(api.service().host(), found.getAddress().getAddress()),
                found.getPort());
    }

    /// @param target path and query, encoded
    public static URI uri(InetSocketAddress address, String target) {
        return URI.create("https://" + ServiceReference.authority(address) + target);
    }

    /// Whether [#renew] has made a client.
    boolean hasClient() {
        return prepared != null;
    }

    /// @param target made by [#uri]
    public HttpClient client(URI target) throws IOException {
        return prepared(InetAddress.ofLiteral(target.getHost())).client();
    }

    /// For connections that the client can't make.
    public SSLContext tls(InetSocketAddress address) throws IOException {
        return prepared(address.getAddress()).tls();
    }

    /// Until the next [#renew], the service may lead elsewhere than the connections were made for.
    private Prepared prepared(InetAddress target) throws IOException {
        Prepared present = Objects.requireNonNull(prepared, "the server has never been asked");
        if (present.local() && !(local && target.isLoopbackAddress())) {
            throw new IOException("the service no longer leads to a program on this machine");
        }
        return present;
    }
}
