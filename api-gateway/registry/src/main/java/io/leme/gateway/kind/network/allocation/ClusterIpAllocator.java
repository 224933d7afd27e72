package io.leme.gateway.kind.network.allocation;

import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.meta.format.IpNetwork;
import io.leme.machinery.view.ConditionStatus;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Allocates cluster IPs from all ready `ServiceCIDR` objects, as `IPAddress` objects.
public final class ClusterIpAllocator {
    /// The name of the `ServiceCIDR` that has the configured networks.
    public static final String DEFAULT_CIDR = "kubernetes";

    static final AllocationStore.Form FORM =
            new AllocationStore.Form(
                    new GroupVersionKind("networking.k8s.io", "v1", "IPAddress"),
                    "",
                    ClusterIpAllocator::labels);

    /// Addresses that are tried at random, before the allocated ones are listed.
    private static final int RANDOM_TRIES = 4;

    private static final int MAX_TRIES = 256;

    private final List<AddressRange> configured;
    private final AllocationStore allocations;
    private final Supplier<Optional<ObjectStore>> cidrs;
    private final StoreSharing sharing;

    ClusterIpAllocator(
            List<AddressRange> configured,
            AllocationStore allocations,
            Supplier<Optional<ObjectStore>> cidrs,
            StoreSharing sharing) {
        this.configured = configured;
        this.allocations = allocations;
        this.cidrs = cidrs;
        this.sharing = sharing;
    }

    private static Map<String, String> labels(String address) {
        return new TreeMap<>(
                Map.of(
                        "ipaddress.kubernetes.io/ip-family",
                        IpFamily.ofAddress(address).orElse(IpFamily.V4).text(),
                        "ipaddress.kubernetes.io/managed-by",
                        "ipallocator.k8s.io"));
    }

    /// Whether services may have this address.
    public boolean isInRange(IpAddress address) {
        return Stream.of(new ReadVersion.Any(), new ReadVersion.MostRecent())
                .anyMatch(version ->
                        ranges(IpFamily.of(address), version).stream()
                                .anyMatch(each -> each.contains(address)));
    }

    /// Offers addresses that seem to be free, until one is accepted.
    ///
    /// @return that address; empty if the ranges are full
    public Optional<IpAddress> offer(
            IpFamily family, RandomGenerator random, Predicate<IpAddress> accept) {
        List<AddressRange> known = ranges(family, new ReadVersion.Any());
        for (int i = 0; i < RANDOM_TRIES && !known.isEmpty(); i++) {
            AddressRange first = known.getFirst();
            IpAddress address = first.address(first.bands().anyDynamic(random));
            if (accept.test(address)) {
                return Optional.of(address);
            }
        }
        Set<String> used = allocations.all().keySet();
        for (AddressRange range : ranges(family, new ReadVersion.MostRecent())) {
            Optional<IpAddress> found =
                    range.bands()
                            .scan(random)
                            .mapToObj(range::address)
                            .filter(each -> !used.contains(each.toString()))
                            .limit(MAX_TRIES)
                            .filter(accept)
                            .findFirst();
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /// For dry runs.
    public boolean isFree(IpAddress address, ObjectMeta service) {
        return allocations.isFreeFor(claim(address, service, sharing.isShared()));
    }

    /// @return the guard for the write of the service; empty if the address is taken
    public Optional<WriteGuard> allocate(IpAddress address, ObjectMeta service) {
        return allocations.allocate(claim(address, service, sharing.isShared()));
    }

    /// @param heldUntil a revision up to which the stored service had the address; 0 if it never
    ///   did
    public void release(IpAddress address, ObjectMeta service, long heldUntil) {
        boolean shared = sharing.isShared();
        if (!allocations.release(claim(address, service, shared), heldUntil) && shared) {
            // The store may have become shared since the address was allocated.
            var _ = allocations.release(claim(address, service, false), heldUntil);
        }
    }

    /// Earlier gateways, which know only IPv4, take an address for an orphan unless its object has
    /// the uid of the service. Where none of them can run it has its own, because the garbage
    /// collector of Kubernetes confuses objects with one uid.
    static Claim claim(IpAddress address, ObjectMeta service, boolean shared) {
        String uid =
                shared || IpFamily.of(address) == IpFamily.V6
                        ? UUID.nameUUIDFromBytes(
                                        (service.uid() + address).getBytes(StandardCharsets.UTF_8))
                                .toString()
                        : service.uid();
        return new Claim(address.toString(), NamespacedName.of(service), uid);
    }

    /// The ranges from which addresses are given, those of the default `ServiceCIDR` first.
    private List<AddressRange> ranges(IpFamily family, ReadVersion version) {
        var query =
                new ListQuery(
                        SelectionPredicate.EVERYTHING.with(OnUnreadable.SKIP), version, 0, "");
        List<AddressRange> defaults = configured;
        List<AddressRange> further = new ArrayList<>();
        for (ApiObject cidr :
                cidrs.get().map(store -> store.list(query).items()).orElse(List.of())) {
            List<AddressRange> ready = isReady(cidr) ? rangesOf(cidr) : List.of();
            if (!cidr.name().name().equals(DEFAULT_CIDR)) {
                further.addAll(ready);
            } else if (rangesOf(cidr).equals(configured) || sharing.isShared()) {
                // Otherwise the flag counts, as it does for earlier gateways.
                defaults = ready;
            }
        }
        return Stream.concat(defaults.stream(), further.stream())
                .filter(each -> each.family() == family)
                .distinct()
                .toList();
    }

    private static List<AddressRange> rangesOf(ApiObject cidr) {
        return TextList.of(cidr.tree().at("/spec/cidrs")).stream()
                .flatMap(each -> IpNetwork.parse(each).stream())
                .filter(AddressRange::isUsable)
                .map(each -> new AddressRange(each.masked()))
                .toList();
    }

    /// As in kube-apiserver, one that no controller has looked at is ready.
    private static boolean isReady(ApiObject cidr) {
        return !cidr.meta().isTerminating()
                && cidr.tree()
                        .at("/status/conditions")
                        .valueStream()
                        .filter(each -> each.path("type").asText("").equals("Ready"))
                        .allMatch(each -> ConditionStatus.TRUE.is(each.path("status")));
    }
}
