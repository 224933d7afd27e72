package io.leme.gateway.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.common.digest.Digests;
import io.leme.machinery.codec.JsonText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.LongSupplier;

/// The answers of a webhook, each until it expires. Beyond a total size, those that were not used
/// for the longest time are dropped. Questions are known by their SHA-256, so that no token stays
/// in memory.
///
/// Thread-safe.
public final class ReviewCache {
    static final int MAX_BYTES = 4 << 20;

    /// Counted for each answer besides its JSON.
    private static final int ENTRY_BYTES = 512;

    private final LinkedHashMap<String, CachedStatus> answers = new LinkedHashMap<>();
    private final LongSupplier nanoTime;
    private long bytes;

    private record CachedStatus(JsonNode status, long addedNanos, Duration ttl, int bytes) {
        boolean isExpired(long nanos) {
            return Duration.ofNanos(nanos - addedNanos).compareTo(ttl) >= 0;
        }
    }

    public ReviewCache(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    public Optional<JsonNode> find(JsonNode spec) {
        String key = Digests.sha256Hex(JsonText.compact(spec));
        synchronized (this) {
            CachedStatus known = answers.get(key);
            if (known == null || known.isExpired(nanoTime.getAsLong())) {
                return Optional.empty();
            }
            answers.putLast(key, known);
            return Optional.of(known.status());
        }
    }

    /// @param ttl zero to keep nothing
    public void add(JsonNode spec, JsonNode status, Duration ttl) {
        if (!ttl.isPositive()) {
            return;
        }
        String key = Digests.sha256Hex(JsonText.compact(spec));
        int size = ENTRY_BYTES + JsonText.compact(status).length;
        synchronized (this) {
            CachedStatus before =
                    answers.putLast(key, new CachedStatus(status, nanoTime.getAsLong(), ttl, size));
            bytes += size - (before == null ? 0 : before.bytes());
            while (bytes > MAX_BYTES) {
                bytes -= answers.sequencedValues().removeFirst().bytes();
            }
        }
    }
}
