package io.leme.store.rpc;

import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.PortTlsSettings;
import io.leme.store.net.NettyPorts;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;

/// The TLS configuration of the client port. HTTP/2 or HTTP/1.1 is negotiated by ALPN.
final class ServerTls {
    private ServerTls() {}

    /// @throws InvalidSettingsException when the files hold no usable certificate or key
    static SslContext of(PortTlsSettings settings) {
        try {
            SslContextBuilder builder =
                    NettyPorts.tls(
                            SslContextBuilder.forServer(settings.keyManager()),
                            settings.parameters().protocols(),
                            settings.parameters().cipherSuites(),
                            ApplicationProtocolNames.HTTP_2,
                            ApplicationProtocolNames.HTTP_1_1);
            if (settings.requiresClientCertificates()) {
                builder.clientAuth(ClientAuth.REQUIRE).trustManager(settings.trustManager());
            }
            return builder.build();
        } catch (IOException | IllegalArgumentException unusable) {
            throw new InvalidSettingsException(
                    "--cert-file, --key-file or --trusted-ca-file: " + unusable.getMessage());
        }
    }
}
