package io.leme.gateway.authn.openid;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.authn.JsonWebKeys;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The public keys of an OpenID issuer, from the address in its discovery document. They are
/// fetched again when a token names an unknown one, but not more often than every ten seconds, so
/// that wrong tokens can't make the gateway flood the issuer.
///
/// Threads: any.
final class IssuerKeys {
    private static final Logger LOG = LoggerFactory.getLogger(IssuerKeys.class);
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private final String issuer;
    private final URI discoveryUrl;
    private final Documents documents;
    private final InstantSource clock;
    private final ReentrantLock fetching = new ReentrantLock();
    private volatile List<IssuerKey> keys = List.of();
    private Instant nextFetch = Instant.MIN;

    /// Reads documents of the issuer.
    @FunctionalInterface
    interface Documents {
        /// Blocks for a limited time.
        JsonNode get(URI address) throws IOException;
    }

    /// @param id empty if the issuer gives it none
    private record IssuerKey(String id, PublicKey key) {}

    IssuerKeys(OpenIdIssuer issuer, Documents documents, InstantSource clock) {
        this.issuer = issuer.url();
        this.discoveryUrl = issuer.discovery();
        this.documents = documents;
        this.clock = clock;
    }

    /// The keys with this id; all of them if it is empty.
    List<PublicKey> find(String id) {
        List<PublicKey> known = known(id);
        if (!known.isEmpty()) {
            return known;
        }
        fetching.lock();
        try {
            if (known(id).isEmpty() && !clock.instant().isBefore(nextFetch)) {
                keys = fetch();
            }
            return known(id);
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("The keys of the OpenID issuer {} can't be read: {}", issuer, e.toString());
            return List.of();
        } finally {
            fetching.unlock();
        }
    }

    private List<PublicKey> known(String id) {
        return keys.stream()
                .filter(each -> id.isEmpty() || each.id().equals(id))
                .map(IssuerKey::key)
                .toList();
    }

    private List<IssuerKey> fetch() throws IOException {
        nextFetch = clock.instant().plus(PAUSE);
        JsonNode discovery = documents.get(discoveryUrl);
        String named = discovery.path("issuer").asText("");
        if (!named.equals(issuer)) {
            throw new IOException("its discovery document is that of '" + named + "'");
        }
        URI address = URI.create(discovery.path("jwks_uri").asText(""));
        if (!"https".equals(address.getScheme())) {
            throw new IOException("its jwks_uri '" + address + "' is not an https URL");
        }
        List<IssuerKey> found = new ArrayList<>();
        for (JsonNode each : documents.get(address).path("keys")) {
            try {
                JsonWebKeys.read(each)
                        .ifPresent(
                                key -> found.add(new IssuerKey(each.path("kid").asText(""), key)));
            } catch (GeneralSecurityException | IllegalArgumentException e) {
                LOG.warn("Skipping a key of the OpenID issuer {}: {}", issuer, e.toString());
            }
        }
        return List.copyOf(found);
    }
}
