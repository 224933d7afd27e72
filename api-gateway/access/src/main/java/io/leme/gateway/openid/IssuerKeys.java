package io.leme.gateway.openid;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.leme.common.jwt.JsonWebKeys;
import io.leme.common.jwt.JsonWebToken;
import io.leme.gateway.authn.SignedPayloads;
import io.leme.gateway.authn.TokenSignatures;
import io.leme.gateway.outbound.DialOptions;
import io.leme.gateway.outbound.EgressProxy;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.gateway.outbound.OutboundClient;
import io.leme.gateway.outbound.OutboundRequest;
import io.leme.gateway.outbound.OutboundResponse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The public keys of an OpenID issuer, from the address in its discovery document. They are
/// fetched again when none of them verifies a token, but only ten seconds after the last attempt
/// has ended, so that wrong tokens can't make the gateway flood the issuer.
///
/// Threads: any.
final class IssuerKeys {
    private static final Logger LOG = LoggerFactory.getLogger(IssuerKeys.class);
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private final String issuer;
    private final HttpUrl discoveryUrl;
    private final Documents documents;
    private final InstantSource clock;
    private final ReentrantLock fetching = new ReentrantLock();
    private volatile KeySet current;
    private Instant lastFetch = Instant.MIN;

    /// Reads documents of the issuer.
    @FunctionalInterface
    interface Documents {
        /// Blocks for a limited time.
        JsonNode get(HttpUrl address) throws IOException;
    }

    /// @param id empty if the issuer gives it none
    private record IssuerKey(String id, PublicKey key) {}

    /// @param signed the tokens that these keys have verified, which end with them
    private record KeySet(List<IssuerKey> keys, SignedPayloads signed) {
        boolean verify(String text, JsonWebToken token) {
            boolean valid =
                    keys.stream()
                            .anyMatch(each ->
                                    TokenSignatures.isSignedBy(token, each.key(), each.id()));
            if (valid) {
                signed.add(text, token.payload());
            }
            return valid;
        }
    }

    IssuerKeys(OpenIdIssuer issuer, Documents documents, InstantSource clock) {
        this.issuer = issuer.url();
        this.discoveryUrl = issuer.discovery();
        this.documents = documents;
        this.clock = clock;
        this.current = new KeySet(List.of(), new SignedPayloads(clock));
    }

    /// The payload of a token that the present keys have verified a short time ago.
    Optional<JsonNode> recentlyVerified(String text) {
        return current.signed().find(text);
    }

    /// Whether the issuer has signed a token. May wait for the issuer.
    ///
    /// @param text from which the token was parsed
    boolean verify(String text, JsonWebToken token) {
        KeySet tried = current;
        if (tried.verify(text, token)) {
            return true;
        }
        refresh();
        KeySet fetched = current;
        return !fetched.equals(tried) && fetched.verify(text, token);
    }

    /// Fetches the keys unless it is too early. If that fails, the previous ones stay.
    void refresh() {
        fetching.lock();
        try {
            // A clock that was set back ends the pause too.
            if (lastFetch.until(clock.instant()).abs().compareTo(PAUSE) >= 0) {
                replaceKeys();
                lastFetch = clock.instant();
            }
        } finally {
            fetching.unlock();
        }
    }

    private void replaceKeys() {
        try {
            List<IssuerKey> keys = fetch();
            if (!keys.equals(current.keys())) {
                current = new KeySet(keys, new SignedPayloads(clock));
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn(
                    "The keys of the OpenID issuer {} can't be read: {}",
                    HttpUrl.parse(issuer),
                    e.toString());
        }
    }

    private List<IssuerKey> fetch() throws IOException {
        JsonNode discovery = documents.get(discoveryUrl);
        String named = discovery.path("issuer").asText("");
        if (!named.equals(issuer)) {
            throw new IOException("its discovery document is that of '" + named + "'");
        }
        String keysUrl = discovery.path("jwks_uri").asText("");
        if (!keysUrl.startsWith("https://")) {
            throw new IOException("its jwks_uri is not an https URL");
        }
        List<IssuerKey> found = new ArrayList<>();
        for (JsonNode each : documents.get(HttpUrl.parse(keysUrl)).path("keys")) {
            try {
                JsonWebKeys.read(each)
                        .ifPresent(
                                key -> found.add(new IssuerKey(each.path("kid").asText(""), key)));
            } catch (GeneralSecurityException | IllegalArgumentException e) {
                LOG.warn(
                        "Skipping a key of the OpenID issuer {}: {}",
                        HttpUrl.parse(issuer),
                        e.toString());
            }
        }
        return List.copyOf(found);
    }

    /// Reads documents of OpenID issuers over HTTPS. Redirects are followed, except to HTTP.
    record IssuerDocuments(OutboundClient client, DialOptions options)
            implements IssuerKeys.Documents {
        private static final Duration TIMEOUT = Duration.ofSeconds(10);
        private static final int MAX_BYTES = 1 << 20;
        private static final int OK = 200;
        private static final JsonMapper JSON = JsonMapper.builder().build();

        /// @param authorities verify the server; empty for those of the platform
        static IssuerDocuments trusting(
                List<X509Certificate> authorities, Optional<EgressProxy> egress) {
            return new IssuerDocuments(
                    new OutboundClient(), DialOptions.trusting(authorities).through(egress));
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
}
