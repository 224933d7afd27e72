package io.leme.gateway.storage.route;

import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.machinery.workqueue.WorkGate;
import java.util.function.Supplier;

/// Rejects the writes of work that began before a reset of the cluster.
public final class GatedKeySpace extends ForwardingKeySpace {
    private final WorkGate gate;

    public GatedKeySpace(KeySpace keys, WorkGate gate) {
        super(keys);
        this.gate = gate;
    }

    @Override
    <T> T write(Supplier<T> write) {
        return gate.write(write);
    }
}
