package io.leme.gateway.storage.route;

import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.machinery.meta.WriteGuard;
import java.util.List;
import java.util.function.Supplier;

/// Passes all operations on to a key space. A subclass may wrap or refuse the writes.
public abstract class ForwardingKeySpace implements KeySpace {
    protected final KeySpace keys;

    protected ForwardingKeySpace(KeySpace keys) {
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
    public List<Entry> readAll(List<String> wanted, long revision) {
        return keys.readAll(wanted, revision);
    }

    @Override
    public boolean continues(String prefix, String lineage, long revision) {
        return keys.continues(prefix, lineage, revision);
    }

    @Override
    public boolean supportsProgress() {
        return keys.supportsProgress();
    }

    @Override
    public Feed feed(String prefix, long after, Listener listener) {
        return keys.feed(prefix, after, listener);
    }

    @Override
    public Attempt put(String key, byte[] value, long expected, List<WriteGuard> guards) {
        return write(() -> keys.put(key, value, expected, guards));
    }

    @Override
    public Creation create(String key, byte[] value, Version other, List<WriteGuard> guards) {
        return write(() -> keys.create(key, value, other, guards));
    }

    @Override
    public Attempt delete(String key, long expected, List<WriteGuard> guards) {
        return write(() -> keys.delete(key, expected, guards));
    }

    <T> T write(Supplier<T> write) {
        return write.get();
    }
}
