package io.leme.store.service.space;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import java.util.Arrays;

/// Turns prefixes into ranges.
public final class Prefixes {
    private Prefixes() {}

    /// The keys with a prefix, as etcd's clients request them and as roles are granted them.
    public static KeyInterval interval(Bytes prefix) {
        for (int last = prefix.length() - 1; last >= 0; last--) {
            if (prefix.at(last) != (byte) 0xff) {
                byte[] end = Arrays.copyOf(prefix.unsafeArray(), last + 1);
                end[last]++;
                return new KeyInterval(prefix, Bytes.wrap(end));
            }
        }
        // No key is empty, so the lowest one is a zero byte.
        return new KeyInterval(
                prefix.isEmpty() ? prefix.successor() : prefix, KeyInterval.OPEN_END);
    }
}
