package io.leme.gateway.kind.network.allocation;

import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectStores;
import io.leme.gateway.storage.StoredType;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.format.PortRange;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// The allocators of cluster IPs and node ports for one store.
public record Allocators(
        ClusterIpAllocator addresses,
        NodePortAllocator ports,
        StoreSharing sharing,
        StoredServices services,
        AllocationRepair repair) {
    private static final GroupVersionKind SERVICE = new GroupVersionKind("", "v1", "Service");
    private static final GroupVersionKind CIDR =
            new GroupVersionKind("networking.k8s.io", "v1", "ServiceCIDR");
    private static final GroupVersionKind LEASE =
            new GroupVersionKind("coordination.k8s.io", "v1", "Lease");
    private static final StoredType ADDRESSES =
            new StoredType(
                    new GroupResource("networking.k8s.io", "ipaddresses"),
                    ClusterIpAllocator.FORM.kind(),
                    "/registry/ipaddresses/",
                    (_, _) -> "");

    /// The bitmap, and below its key the allocations of ports. This kind is not served.
    private static final StoredType RANGES =
            new StoredType(
                    new GroupResource("", "rangeallocations"),
                    PortBitmap.KIND,
                    "/registry/ranges/",
                    (_, _) -> "");

    /// @param networks of the default `ServiceCIDR`
    /// @param served finds the store of a served kind; not called before the first request
    public static Allocators open(
            List<AddressRange> networks,
            PortRange nodePorts,
            ObjectStores stores,
            Function<GroupVersionKind, Optional<ObjectStore>> served,
            InstantSource clock) {
        var services = new StoredServices(() -> served.apply(SERVICE).orElseThrow());
        ObjectStore ranges = stores.open(RANGES);
        var portForm = new AllocationStore.Form(PortBitmap.KIND, PortBitmap.NAME, _ -> Map.of());
        var ports = new AllocationStore(ranges, portForm, services, clock);
        var addresses =
                new AllocationStore(
                        stores.open(ADDRESSES), ClusterIpAllocator.FORM, services, clock);
        var bitmap = new PortBitmap(ranges, nodePorts, services);
        var sharing = new StoreSharing(bitmap, () -> served.apply(LEASE));
        return new Allocators(
                new ClusterIpAllocator(networks, addresses, () -> served.apply(CIDR), sharing),
                new NodePortAllocator(nodePorts, bitmap, ports, sharing, services),
                sharing,
                services,
                new AllocationRepair(addresses, ports, bitmap, sharing, services));
    }
}
