package io.leme.gateway.kind.network;

import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectStores;
import io.leme.gateway.storage.StoredType;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionKind;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// Opens the records of the allocated addresses and ports.
public final class ServiceAllocators {
    private static final GroupVersionKind ADDRESS =
            new GroupVersionKind("networking.k8s.io", "v1", "IPAddress");
    private static final GroupVersionKind PORT = new GroupVersionKind("", "v1", "RangeAllocation");
    private static final Map<String, String> ADDRESS_LABELS =
            Map.of(
                    "ipaddress.kubernetes.io/ip-family", "IPv4",
                    "ipaddress.kubernetes.io/managed-by", "ipallocator.k8s.io");
    private static final StoredType TAKEN_ADDRESSES =
            new StoredType(
                    new GroupResource("networking.k8s.io", "ipaddresses"),
                    ADDRESS,
                    "/registry/ipaddresses/",
                    (_, _) -> "");
    private static final StoredType TAKEN_PORTS =
            new StoredType(
                    new GroupResource("", "rangeallocations"),
                    PORT,
                    "/registry/ranges/servicenodeports/",
                    (_, _) -> "");

    private ServiceAllocators() {}

    /// @param served finds the store of a served kind; not called before the first request
    public static ServiceAllocator open(
            ServiceNetwork services,
            ObjectStores stores,
            Function<GroupVersionKind, Optional<ObjectStore>> served,
            ResourceDependencies dependencies) {
        var kind = new GroupVersionKind("", "v1", "Service");
        return open(services, stores, () -> served.apply(kind).orElseThrow(), dependencies);
    }

    /// An allocated address is an object of the served kind `IPAddress`; an allocated port is one
    /// of a kind that is not served.
    public static ServiceAllocator open(
            ServiceNetwork services,
            ObjectStores stores,
            Supplier<ObjectStore> serviceStore,
            ResourceDependencies dependencies) {
        return new ServiceAllocator(
                services,
                new AllocationStore(
                        stores.open(TAKEN_ADDRESSES),
                        ADDRESS,
                        ADDRESS_LABELS,
                        serviceStore,
                        dependencies.clock()),
                new AllocationStore(
                        stores.open(TAKEN_PORTS),
                        PORT,
                        Map.of(),
                        serviceStore,
                        dependencies.clock()),
                dependencies.random());
    }
}
