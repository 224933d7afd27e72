package io.leme.gateway.kind.network.allocation;

import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.workqueue.IndependentSteps;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings the records of addresses and ports into line with the services: it adds what is missing
/// and removes what has leaked. This also migrates a store whose services were written without
/// `IPAddress` objects or without the bitmap.
///
/// Every gateway and kube-apiserver may repair at once. Threads: one at a time.
public final class AllocationRepair {
    /// The pause between two runs.
    public static final Duration INTERVAL = Duration.ofMinutes(1);

    /// A bit without a service may belong to a write of kube-apiserver that is under way, so it is
    /// cleared only when so many runs in a row have found it before.
    private static final int RUNS_BEFORE_CLEARING = 3;

    private static final Logger LOG = LoggerFactory.getLogger(AllocationRepair.class);

    private final AllocationStore addresses;
    private final AllocationStore ports;
    private final PortBitmap bitmap;
    private final StoreSharing sharing;
    private final StoredServices services;

    /// How many runs in a row have found a bit without a service, by port.
    private Map<Integer, Integer> suspects = Map.of();

    AllocationRepair(
            AllocationStore addresses,
            AllocationStore ports,
            PortBitmap bitmap,
            StoreSharing sharing,
            StoredServices services) {
        this.addresses = addresses;
        this.ports = ports;
        this.bitmap = bitmap;
        this.sharing = sharing;
        this.services = services;
    }

    /// Writes nothing if the records are consistent.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException if the store fails, or a record can't be
    ///   read
    public void run() {
        boolean shared = sharing.detect();
        var steps = new IndependentSteps();
        Map<String, ApiObject> ofAddresses = new HashMap<>(addresses.all());
        Map<String, ApiObject> ofPorts = new HashMap<>(ports.all());
        for (ApiObject service : services.all()) {
            ServiceValues values = ServiceValues.of(service.tree());
            for (IpAddress address : values.addresses()) {
                Claim claim = ClusterIpAllocator.claim(address, service.meta(), shared);
                ApiObject found = ofAddresses.remove(claim.value());
                steps.run(() -> restore(addresses, claim, service, found));
            }
            for (int port : values.ports()) {
                Claim claim = NodePortAllocator.claim(port, service.meta());
                ApiObject found = ofPorts.remove(claim.value());
                if (!shared) {
                    steps.run(() -> restore(ports, claim, service, found));
                }
            }
        }
        steps.runEach(ofAddresses.values(), addresses::releaseOrphan);
        steps.runEach(ofPorts.values(), ports::releaseOrphan);
        repairBitmap();
        steps.finish();
    }

    /// An allocation has the uid of its service just if its claim does. Any other uid is as good as
    /// that of the claim.
    private static void restore(
            AllocationStore allocations,
            Claim claim,
            ApiObject service,
            @Nullable ApiObject found) {
        String uid = service.meta().uid();
        Predicate<ApiObject> isRight =
                each ->
                        allocations.isOfService(each)
                                && Claim.ownerOf(each).equals(claim.service())
                                && each.meta().uid().equals(uid) == claim.uid().equals(uid);
        if (found == null || !isRight.test(found)) {
            allocations.restore(claim, service, isRight);
        }
    }

    /// The services are read after the bitmap, which is written only if it is still the same.
    private void repairBitmap() {
        Map<Integer, Integer> found = new HashMap<>();
        var _ =
                bitmap.change(state -> {
                    found.clear();
                    BitSet next = services.ports();
                    int[] surplus =
                            state.ports().stream().filter(each -> !next.get(each)).toArray();
                    leaked(surplus)
                            .forEach(port -> found.put(port, suspects.getOrDefault(port, 0) + 1));
                    for (int port : surplus) {
                        next.set(port, found.getOrDefault(port, 0) <= RUNS_BEFORE_CLEARING);
                    }
                    return new PortBitmap.Change(new PortBitmap.State(next, state.shared()));
                });
        found.forEach((port, runs) -> {
            if (runs > RUNS_BEFORE_CLEARING) {
                LOG.info("Released the node port {}, which no service has", port);
            }
        });
        found.values().removeIf(runs -> runs > RUNS_BEFORE_CLEARING);
        suspects = found;
    }

    /// Those of some ports that neither an unreadable service nor a write under way may have. Reads
    /// nothing if there are none, because allocations wait meanwhile.
    private IntStream leaked(int[] surplus) {
        if (surplus.length == 0 || !services.areAllReadable()) {
            return IntStream.empty();
        }
        Set<String> allocated = ports.all().keySet();
        return IntStream.of(surplus).filter(port -> !allocated.contains(Integer.toString(port)));
    }
}
