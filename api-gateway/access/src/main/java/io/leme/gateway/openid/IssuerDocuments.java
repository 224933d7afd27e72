package io.leme.gateway.openid;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.leme.gateway.outbound.DialOptions;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.gateway.outbound.OutboundClient;
import io.leme.gateway.outbound.OutboundRequest;
import io.leme.gateway.outbound.OutboundResponse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;

/// Reads documents of OpenID issuers over HTTPS. Redirects are followed, except to HTTP.
record IssuerDocuments(OutboundClient client, DialOptions options) implements IssuerKeys.Documents {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_BYTES = 1 << 20;
    private static final int OK = 200;
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /// @param authorities verify the server; empty for those of the platform
    static IssuerDocuments trusting(List<X509Certificate> authorities) {
        return new IssuerDocuments(new OutboundClient(), DialOptions.trusting(authorities));
    }

    @Override
    public JsonNode get(HttpUrl address) throws IOException {
        try {
            OutboundResponse<byte[]> answer =
                    client.fetch(
                            OutboundRequest.get(address, options),
                            HttpUrl::isSecure,
                            TIMEOUT,
                            MAX_BYTES);
            if (answer.status() != OK) {
                throw new IOException(address + " answers with status " + answer.status());
            }
            return JSON.readTree(answer.body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw (IOException) new InterruptedIOException("interrupted").initCause(e);
        }
    }
}
