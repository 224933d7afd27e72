package io.leme.gateway.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.machinery.meta.WriteGuard;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Lets the store refuse values under a key that is being retired. A gateway that was paused or cut
/// off may still write with it, after all other values have been rewritten.
///
/// Threads: any.
public final class RetiredKeys {
    /// What the client of a refused write is told.
    public static final String REFUSAL =
            "the encryption key of this gateway has been retired by 'leme encryption rotate', so"
                    + " nothing was written; try again, or see 'leme status'";

    /// The markers of all keys that were ever loaded, by the prefixes of their values.
    private final Map<String, String> markers = new ConcurrentHashMap<>();

    /// The key in the store whose existence retires an encryption key.
    public static String marker(EncryptionConfig.Entry.Key key) {
        return "leme/cluster/retired-keys/" + key.fingerprint();
    }

    void remember(EncryptionConfig config) {
        for (EncryptionConfig.Rule rule : config.rules()) {
            for (EncryptionConfig.Entry entry : rule.providers()) {
                if (entry instanceof EncryptionConfig.Entry.Key key) {
                    markers.put(Provider.prefixOf(key), marker(key));
                }
            }
        }
    }

    List<WriteGuard> guardsOf(byte[] value) {
        if (!ProviderChain.isEncrypted(value)) {
            return List.of();
        }
        return markers.entrySet().stream()
                .filter(each -> ProviderChain.startsWith(value, each.getKey().getBytes(UTF_8)))
                .map(each -> WriteGuard.unchanged(each.getValue(), 0))
                .toList();
    }
}
