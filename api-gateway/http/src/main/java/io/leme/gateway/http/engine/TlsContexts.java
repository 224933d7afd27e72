package io.leme.gateway.http.engine;

import io.leme.common.tls.Identity;
import io.leme.common.x509.HandshakeTrustManager;
import io.leme.gateway.config.CipherSuite;
import io.leme.gateway.config.KeyExchange;
import io.leme.gateway.config.TlsPolicy;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// A TLS context for each certificate of the server.
///
/// @param standard for all other names
/// @param byName as in [TlsSettings], with addresses in the JDK's form
record TlsContexts(SslContext standard, Map<String, SslContext> byName) {
    /// @throws IllegalArgumentException if the settings can't be used
    static TlsContexts of(TlsSettings settings, TlsPolicy policy) {
        Function<Identity, SslContext> build =
                each -> context(each, settings.clientAuthorities(), policy);
        Map<Identity, SslContext> built = new HashMap<>();
        Map<String, SslContext> byName = new HashMap<>();
        settings.byName()
                .forEach((name, identity) ->
                        byName.put(canonical(name), built.computeIfAbsent(identity, build)));
        return new TlsContexts(
                build.apply(new Identity(settings.chain(), settings.key())), Map.copyOf(byName));
    }

    private static String canonical(String name) {
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(name);
        return address == null ? name : address.getHostAddress();
    }

    /// The context for a client. A wildcard stands for one label. A client that connects to an
    /// address sends no name.
    ///
    /// @param serverName that the client asks for, in lower case
    /// @param local address that it has connected to
    SslContext select(@Nullable String serverName, InetAddress local) {
        if (serverName == null) {
            return byName.getOrDefault(local.getHostAddress(), standard);
        }
        int dot = serverName.indexOf('.');
        String wildcard = dot < 0 ? "*" : "*" + serverName.substring(dot);
        return byName.getOrDefault(serverName, byName.getOrDefault(wildcard, standard));
    }

    private static SslContext context(
            Identity identity, List<X509Certificate> clientAuthorities, TlsPolicy policy) {
        List<String> suites =
                Stream.concat(
                                CipherSuite.of(CipherSuite.Grade.TLS_13).stream(),
                                policy.tls12().stream())
                        .map(CipherSuite::name)
                        .toList();
        SslContextBuilder builder =
                SslContextBuilder.forServer(identity.key(), identity.chain())
                        .sslProvider(OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK)
                        .protocols(
                                policy.tls12().isEmpty()
                                        ? List.of("TLSv1.3")
                                        : List.of("TLSv1.3", "TLSv1.2"))
                        .ciphers(suites, SupportedCipherSuiteFilter.INSTANCE)
                        .clientAuth(ClientAuth.OPTIONAL)
                        .trustManager(new AcceptAnyClientTrustManager(clientAuthorities))
                        .applicationProtocolConfig(applicationProtocols(policy));
        if (!policy.keyExchanges().isEmpty()) {
            builder.option(OpenSslContextOption.GROUPS, groups(policy));
        }
        try {
            return builder.build();
        } catch (SSLException e) {
            throw new IllegalArgumentException("the certificate or its key can't be used", e);
        }
    }

    private static String[] groups(TlsPolicy policy) {
        if (!OpenSsl.isAvailable()) {
            throw new IllegalArgumentException(
                    "key exchanges can't be chosen without BoringSSL",
                    OpenSsl.unavailabilityCause());
        }
        return policy.keyExchanges().stream().map(KeyExchange::groupName).toArray(String[]::new);
    }

    private static ApplicationProtocolConfig applicationProtocols(TlsPolicy policy) {
        return new ApplicationProtocolConfig(
                Protocol.ALPN,
                SelectorFailureBehavior.NO_ADVERTISE,
                SelectedListenerFailureBehavior.ACCEPT,
                policy.http2()
                        ? List.of(
                                ApplicationProtocolNames.HTTP_2, ApplicationProtocolNames.HTTP_1_1)
                        : List.of(ApplicationProtocolNames.HTTP_1_1));
    }

    /// Accepts every client certificate in the handshake, which only proves possession of its key.
    /// `authn` verifies the issuer for each request, so that a client with an invalid certificate
    /// gets a readable 401 instead of a failed handshake, as in kube-apiserver.
    static final class AcceptAnyClientTrustManager extends HandshakeTrustManager {
        private final List<X509Certificate> authorities;

        AcceptAnyClientTrustManager(List<X509Certificate> authorities) {
            this.authorities = authorities;
        }

        @Override
        protected void checkClient(List<X509Certificate> chain, Optional<SSLSession> handshake) {}

        @Override
        protected void checkServer(
                List<X509Certificate> chain,
                Optional<String> host,
                Optional<SSLSession> handshake) {
            throw new UnsupportedOperationException("for servers only");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return authorities.toArray(X509Certificate[]::new);
        }
    }
}
