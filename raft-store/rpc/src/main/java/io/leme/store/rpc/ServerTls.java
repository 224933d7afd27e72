package io.leme.store.rpc;

import io.leme.common.x509.HandshakeTrustManager;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.PortTlsSettings;
import io.leme.store.net.HeapSslHandler;
import io.leme.store.net.NettyPorts;
import io.leme.store.net.VerifiedConnections;
import io.netty.channel.Channel;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.ImmediateExecutor;
import java.io.IOException;
import java.util.Optional;

/// The TLS configuration of the client port. HTTP/2 or HTTP/1.1 is negotiated by ALPN.
///
/// @param verified empty if clients need no certificate
record ServerTls(SslContext context, Optional<VerifiedConnections> verified) {

    /// @throws InvalidSettingsException when the files hold no usable certificate or key
    static ServerTls of(PortTlsSettings settings) {
        try {
            SslContextBuilder builder =
                    NettyPorts.tls(
                            SslContextBuilder.forServer(settings.keyManager()),
                            settings.parameters().protocols(),
                            settings.parameters().cipherSuites(),
                            ApplicationProtocolNames.HTTP_2,
                            ApplicationProtocolNames.HTTP_1_1);
            if (!settings.requiresClientCertificates()) {
                return new ServerTls(builder.build(), Optional.empty());
            }
            HandshakeTrustManager trust = settings.trustManager();
            return new ServerTls(
                    builder.clientAuth(ClientAuth.REQUIRE).trustManager(trust).build(),
                    Optional.of(new VerifiedConnections(trust, ClientDrain::goAway)));
        } catch (IOException | IllegalArgumentException unusable) {
            throw new InvalidSettingsException(
                    "--cert-file, --key-file or --trusted-ca-file: " + unusable.getMessage());
        }
    }

    SslHandler newHandler(Channel channel) {
        SslHandler handler =
                new HeapSslHandler(context.newEngine(channel.alloc()), ImmediateExecutor.INSTANCE);
        verified.ifPresent(connections -> connections.add(channel, handler));
        return handler;
    }
}
