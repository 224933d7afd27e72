package io.leme.gateway.cache;

import java.time.Duration;

/// Caches that refuse no read only because the machine is busy.
public final class PatientCaches {
    public static final CacheSettings SETTINGS =
            new CacheSettings(
                    CacheSettings.STANDARD.historyLimit(),
                    Duration.ofMinutes(4),
                    CacheSettings.STANDARD.progressEvery(),
                    CacheSettings.STANDARD.shortestPause(),
                    CacheSettings.STANDARD.longestPause());

    private PatientCaches() {}
}
