package io.leme.client.top;

import io.leme.client.kv.ByteSequence;

/// Options of a [TopReport].
///
/// @param prefix only keys with it are counted; at most 256 bytes
/// @param depth the most segments after `prefix` by which keys are grouped, up to 16; 0 for 4
/// @param limit the most rows of each list, up to 256; 0 for 20
/// @param byBytes whether rows are sorted by their bytes, and not by requests, events or keys
/// @param pairs whether rankings also tell what each client did in each prefix
public record TopQuery(ByteSequence prefix, int depth, int limit, boolean byBytes, boolean pairs) {
    /// The keys with a prefix, which may be empty, and the store's defaults.
    public static TopQuery of(ByteSequence prefix) {
        return new TopQuery(prefix, 0, 0, false, false);
    }
}
