package io.leme.bench.http;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/// Creates the TLS context of a client. Keys may have any format that OpenSSL writes, without a
/// password.
final class ClientTls {
    private ClientTls() {}

    /// @throws IOException if a certificate or the key can't be used
    static SslContext context(ApiEndpoint endpoint, HttpProtocol protocol) throws IOException {
        SslContextBuilder builder =
                SslContextBuilder.forClient().applicationProtocolConfig(protocol.negotiation());
        try {
            trust(builder, endpoint.trust());
            endpoint.client()
                    .ifPresent(own -> builder.keyManager(stream(own.chain()), stream(own.key())));
            return builder.build();
        } catch (IllegalArgumentException invalid) {
            throw new IOException(
                    "the certificates or the key of cluster %s can't be used: %s"
                            .formatted(endpoint.name(), invalid.getMessage()),
                    invalid);
        }
    }

    private static void trust(SslContextBuilder builder, ApiEndpoint.ServerTrust trust) {
        if (trust.insecure()) {
            builder.trustManager(InsecureTrustManagerFactory.INSTANCE)
                    .endpointIdentificationAlgorithm(null);
        } else {
            trust.authorities().ifPresent(pem -> builder.trustManager(stream(pem)));
        }
    }

    private static InputStream stream(String pem) {
        return new ByteArrayInputStream(pem.getBytes(StandardCharsets.ISO_8859_1));
    }
}
