package io.leme.gateway.authn;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.common.digest.Digests;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// The payloads of tokens whose signatures were verified in the last minute, because verifying one
/// takes longer than many requests. Tokens are known by their hash, so that none stays in memory.
///
/// Threads: any.
public final class SignedPayloads {
    private static final int MAX_CACHED = 4096;
    private static final Duration CACHE_DURATION = Duration.ofMinutes(1);

    private final Map<String, Verified> verified = new ConcurrentHashMap<>();
    private final InstantSource clock;

    /// @param until time at which the signature is verified again
    private record Verified(JsonNode payload, Instant until) {}

    public SignedPayloads(InstantSource clock) {
        this.clock = clock;
    }

    /// The payload of a token with a valid signature; empty if the signature is to be verified.
    public Optional<JsonNode> find(String token) {
        return Optional.ofNullable(verified.get(Digests.sha256Hex(token)))
                .filter(known -> clock.instant().isBefore(known.until()))
                .map(Verified::payload);
    }

    public void add(String token, JsonNode payload) {
        if (verified.size() >= MAX_CACHED) {
            verified.clear();
        }
        verified.put(
                Digests.sha256Hex(token),
                new Verified(payload, clock.instant().plus(CACHE_DURATION)));
    }
}
