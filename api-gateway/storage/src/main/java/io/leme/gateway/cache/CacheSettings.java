package io.leme.gateway.cache;

import java.time.Duration;

/// The limits and intervals of a cache.
///
/// @param historyLimit maximum number of changes per type that are kept for watches with an older
///   start revision
/// @param freshWait how long a read waits for the cache to reach a revision
/// @param progressEvery interval at which a waiting read requests progress from the store
/// @param shortestPause first delay before a broken watch of the store is reopened; doubles up to
///   `longestPause`
/// @param longestPause maximum delay
public record CacheSettings(
        int historyLimit,
        Duration freshWait,
        Duration progressEvery,
        Duration shortestPause,
        Duration longestPause) {
    /// The values of kube-apiserver.
    public static final CacheSettings STANDARD =
            new CacheSettings(
                    100 * 1024,
                    Duration.ofSeconds(3),
                    Duration.ofMillis(100),
                    Duration.ofMillis(50),
                    Duration.ofSeconds(5));

    public CacheSettings {
        if (historyLimit < 1) {
            throw new IllegalArgumentException("a history holds at least one change");
        }
    }
}
