package io.leme.store.rpc;

import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.PortTlsSettings;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/// The TLS configuration of the client port. HTTP/2 or HTTP/1.1 is negotiated by ALPN.
final class ServerTls {
    private ServerTls() {}

    /// @throws InvalidSettingsException when the files hold no usable certificate or key
    static SslContext of(PortTlsSettings settings) {
        try {
            SslContextBuilder builder =
                    SslContextBuilder.forServer(settings.keyManager())
                            .sslProvider(SslProvider.JDK)
                            .protocols(settings.parameters().protocols())
                            .ciphers(ciphers(settings), SupportedCipherSuiteFilter.INSTANCE)
                            .applicationProtocolConfig(
                                    new ApplicationProtocolConfig(
                                            Protocol.ALPN,
                                            SelectorFailureBehavior.NO_ADVERTISE,
                                            SelectedListenerFailureBehavior.ACCEPT,
                                            ApplicationProtocolNames.HTTP_2,
                                            ApplicationProtocolNames.HTTP_1_1));
            if (settings.requiresClientCertificates()) {
                builder.clientAuth(ClientAuth.REQUIRE).trustManager(settings.trustManager());
            }
            return builder.build();
        } catch (IOException | IllegalArgumentException unusable) {
            throw new InvalidSettingsException(
                    "--cert-file, --key-file or --trusted-ca-file: " + unusable.getMessage());
        }
    }

    /// As in etcd, the cipher suites of TLS 1.3 cannot be configured: all of them are offered.
    private static List<String> ciphers(PortTlsSettings settings) {
        List<String> configured = settings.parameters().cipherSuites();
        if (configured.isEmpty()) {
            return Http2SecurityUtil.CIPHERS;
        }
        return Stream.concat(
                        Http2SecurityUtil.CIPHERS.stream().filter(name -> !name.contains("_WITH_")),
                        configured.stream())
                .toList();
    }
}
