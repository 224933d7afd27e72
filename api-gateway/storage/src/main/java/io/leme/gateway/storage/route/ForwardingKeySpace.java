package io.leme.gateway.storage.route;

import io.leme.gateway.storage.keyed.KeySpace;

/// Passes the reads of a key space on, and leaves its writes to a subclass.
abstract class ForwardingKeySpace implements KeySpace {
    final KeySpace keys;

    ForwardingKeySpace(KeySpace keys) {
        this.keys = keys;
    }

    @Override
    public Found read(String key) {
        return keys.read(key);
    }

    @Override
    public Found range(String from, String to, long limit, long revision) {
        return keys.range(from, to, limit, revision);
    }

    @Override
    public boolean supportsProgress() {
        return keys.supportsProgress();
    }

    @Override
    public Feed feed(String prefix, long after, Listener listener) {
        return keys.feed(prefix, after, listener);
    }
}
