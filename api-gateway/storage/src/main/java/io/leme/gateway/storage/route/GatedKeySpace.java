package io.leme.gateway.storage.route;

import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.workqueue.WorkGate;
import java.util.List;

/// Rejects the writes of work that began before a reset of the cluster.
public final class GatedKeySpace extends ForwardingKeySpace {
    private final WorkGate gate;

    public GatedKeySpace(KeySpace keys, WorkGate gate) {
        super(keys);
        this.gate = gate;
    }

    @Override
    public Attempt put(String key, byte[] value, long expected, List<WriteGuard> guards) {
        return gate.write(() -> keys.put(key, value, expected, guards));
    }

    @Override
    public Creation create(String key, byte[] value, Version other, List<WriteGuard> guards) {
        return gate.write(() -> keys.create(key, value, other, guards));
    }

    @Override
    public Attempt delete(String key, long expected, List<WriteGuard> guards) {
        return gate.write(() -> keys.delete(key, expected, guards));
    }
}
