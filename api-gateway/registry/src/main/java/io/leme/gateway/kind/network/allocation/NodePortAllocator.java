package io.leme.gateway.kind.network.allocation;

import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.format.PortRange;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Allocates node ports. A port has its bit in the bitmap, which is all that kube-apiserver knows,
/// and an allocation, which guards the write of the service and is all that earlier gateways know.
///
/// Either of those servers leaves the other record behind when it releases a port. So the bit
/// decides in a shared store, and the allocation in one that is not.
public final class NodePortAllocator {
    private static final int STATIC_DIVISOR = 32;
    private static final int MAX_STATIC = 128;

    private final PortRange range;
    private final PortBitmap bitmap;
    private final AllocationStore allocations;
    private final StoreSharing sharing;
    private final StoredServices services;

    NodePortAllocator(
            PortRange range,
            PortBitmap bitmap,
            AllocationStore allocations,
            StoreSharing sharing,
            StoredServices services) {
        this.range = range;
        this.bitmap = bitmap;
        this.allocations = allocations;
        this.sharing = sharing;
        this.services = services;
    }

    public PortRange range() {
        return range;
    }

    /// The ports that seem to be free, in the order in which to try them.
    public IntStream candidates(RandomGenerator random) {
        BitSet used = bitmap.read().ports();
        return new Bands(range.size(), Bands.staticSize(range.size(), STATIC_DIVISOR, MAX_STATIC))
                .scan(random)
                .mapToInt(index -> range.first() + (int) index)
                .filter(port -> port != 0 && !used.get(port));
    }

    /// For dry runs.
    public boolean isFree(int port, ObjectMeta service) {
        PortBitmap.State state = bitmap.read();
        return state.shared()
                ? !state.ports().get(port)
                : allocations.isFreeFor(claim(port, service));
    }

    /// @param isNew whether the service has never been stored, so that its allocations can only be
    ///   those of the present request
    /// @return the guard for the write of the service; empty if the port is taken
    public Optional<WriteGuard> allocate(int port, ObjectMeta service, boolean isNew) {
        Claim claim = claim(port, service);
        if (sharing.isShared()) {
            return allocateByBit(port, claim, isNew);
        }
        Optional<WriteGuard> guard = allocations.allocate(claim);
        if (guard.isEmpty()) {
            return sharing.detect() ? allocateByBit(port, claim, isNew) : guard;
        }
        PortBitmap.State before = bitmap.set(port);
        boolean taken =
                before.ports().get(port)
                        && (before.shared() || sharing.detect() || services.ports().get(port));
        if (taken) {
            var _ = allocations.release(claim, 0);
            return Optional.empty();
        }
        return guard;
    }

    private Optional<WriteGuard> allocateByBit(int port, Claim claim, boolean isNew) {
        if (!bitmap.set(port).ports().get(port)) {
            return allocations.takeOver(claim);
        }
        return isNew ? allocations.confirm(claim) : Optional.empty();
    }

    /// Call it once for each port: the bitmap does not record owners.
    ///
    /// @param heldUntil a revision up to which the stored service had the port; 0 if it never did
    public void release(int port, ObjectMeta service, long heldUntil) {
        Claim claim = claim(port, service);
        boolean wasHeld = allocations.release(claim, heldUntil) || heldUntil > 0;
        if (wasHeld && range.contains(port)) {
            var _ =
                    bitmap.change(state ->
                            allocations
                                    .whileFree(claim.value())
                                    .map(free ->
                                            new PortBitmap.Change(
                                                    state.with(port, false), List.of(free)))
                                    .orElseGet(() -> new PortBitmap.Change(state)));
        }
    }

    static Claim claim(int port, ObjectMeta service) {
        return new Claim(Integer.toString(port), NamespacedName.of(service), service.uid());
    }
}
