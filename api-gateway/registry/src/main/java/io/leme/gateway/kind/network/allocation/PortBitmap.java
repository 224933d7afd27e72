package io.leme.gateway.kind.network.allocation;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectUpdate.Decision;
import io.leme.gateway.storage.ReadVersion;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.format.PortRange;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// kube-apiserver's record of the node ports in use: one `RangeAllocation`, whose data are a
/// big-endian number with a bit for each port of the range.
///
/// It also says whether the store is shared: a gateway that creates it adds an annotation, and
/// removes that for good when it meets a kube-apiserver.
final class PortBitmap {
    static final String NAME = "servicenodeports";
    static final GroupVersionKind KIND = new GroupVersionKind("", "v1", "RangeAllocation");

    private static final NamespacedName KEY = new NamespacedName("", NAME);
    private static final String UNSHARED = "leme.io/gateways-only";

    private final ObjectStore store;
    private final PortRange range;
    private final StoredServices services;

    /// Writes of one process would only make each other start again. It is fair, so that a thread
    /// whose bit is set does not wait for the next write.
    private final ReentrantLock writing = new ReentrantLock(true);

    /// One for each thread in [#set].
    private final Queue<PendingBit> pending = new ConcurrentLinkedQueue<>();

    private static final class PendingBit {
        private final int port;

        /// Null until the bit is set. Guarded by the lock.
        private @Nullable State before;

        PendingBit(int port) {
            this.port = port;
        }
    }

    /// @param ports by their numbers
    record State(BitSet ports, boolean shared) {
        State with(int port, boolean used) {
            var changed = (BitSet) ports.clone();
            changed.set(port, used);
            return new State(changed, shared);
        }

        State withAll(BitSet used) {
            var changed = (BitSet) ports.clone();
            changed.or(used);
            return new State(changed, shared);
        }
    }

    /// @param guards if one of them fails, the change is decided again
    record Change(State next, List<WriteGuard> guards) {
        Change(State next) {
            this(next, List.of());
        }
    }

    PortBitmap(ObjectStore store, PortRange range, StoredServices services) {
        this.store = store;
        this.range = range;
        this.services = services;
    }

    /// May be outdated, but a store that is shared stays so.
    boolean isShared() {
        return isShared(store.get(KEY, new ReadVersion.Any()));
    }

    private static boolean isShared(Optional<ApiObject> stored) {
        return stored.filter(each -> !each.meta().annotations().containsKey(UNSHARED)).isPresent();
    }

    State read() {
        return state(store.get(KEY, new ReadVersion.MostRecent()));
    }

    /// Sets the bit of a port. The threads that wait for a write share the next one.
    ///
    /// @return the state before
    State set(int port) {
        var own = new PendingBit(port);
        pending.add(own);
        writing.lock();
        try {
            if (own.before == null) {
                setAll(List.copyOf(pending));
            }
            return Objects.requireNonNull(own.before);
        } finally {
            pending.remove(own);
            writing.unlock();
        }
    }

    /// Of two that want one port, the second finds its bit set.
    private void setAll(List<PendingBit> bits) {
        var ports = new BitSet();
        bits.forEach(each -> ports.set(each.port));
        State before = change(state -> new Change(state.withAll(ports)));
        for (PendingBit each : bits) {
            each.before = before;
            pending.remove(each);
            before = before.with(each.port, true);
        }
    }

    /// Changes the bitmap. One that is absent or has another range is written in any case.
    ///
    /// @param decide may be called several times
    /// @return the state before the change
    State change(Function<State, Change> decide) {
        List<State> seen = new ArrayList<>();
        writing.lock();
        try {
            store.guaranteedUpdate(
                    KEY,
                    stored -> {
                        State state = state(stored);
                        seen.add(state);
                        Change change = decide.apply(state);
                        return hasOwnRange(stored) && isSame(change.next(), state)
                                ? new Decision.Keep()
                                : new Decision.Write(
                                        object(stored, change.next()), change.guards());
                    });
        } finally {
            writing.unlock();
        }
        return seen.getLast();
    }

    /// Services may have ports outside of the range, which have no bits.
    private boolean isSame(State one, State other) {
        return one.shared() == other.shared() && bits(one).equals(bits(other));
    }

    private BitSet bits(State state) {
        return state.ports().get(range.first(), range.last() + 1);
    }

    private boolean hasOwnRange(Optional<ApiObject> stored) {
        return stored.flatMap(PortBitmap::rangeOf).equals(Optional.of(range));
    }

    private static Optional<PortRange> rangeOf(ApiObject stored) {
        return PortRange.parse(stored.tree().path("range").asText(""));
    }

    /// A bitmap of another range says nothing about the ports that it lacks, so the services do.
    private State state(Optional<ApiObject> stored) {
        BitSet ports = hasOwnRange(stored) ? new BitSet() : services.ports();
        stored.flatMap(PortBitmap::rangeOf)
                .ifPresent(its -> {
                    String data = stored.orElseThrow().tree().path("data").asText("");
                    var bits = new BigInteger(1, Base64.getDecoder().decode(data));
                    IntStream.range(0, Math.min(bits.bitLength(), its.size()))
                            .filter(bits::testBit)
                            .forEach(index -> ports.set(its.first() + index));
                });
        return new State(ports, isShared(stored));
    }

    private ObjectNode object(Optional<ApiObject> stored, State state) {
        ObjectNode object =
                stored.map(ApiObject::copy).orElseGet(JsonNodeFactory.instance::objectNode);
        object.put("kind", KIND.kind()).put("apiVersion", KIND.apiVersion());
        ObjectNode metadata = ObjectMeta.of(object).writable();
        if (!state.shared()) {
            metadata.withObjectProperty("annotations").put(UNSHARED, "true");
        } else if (metadata.path("annotations") instanceof ObjectNode annotations) {
            annotations.remove(UNSHARED);
        }
        byte[] lowFirst = bits(state).toByteArray();
        byte[] data = new byte[lowFirst.length];
        for (int i = 0; i < data.length; i++) {
            data[i] = lowFirst[data.length - 1 - i];
        }
        return object.put("range", range.toString())
                .put("data", Base64.getEncoder().encodeToString(data));
    }
}
