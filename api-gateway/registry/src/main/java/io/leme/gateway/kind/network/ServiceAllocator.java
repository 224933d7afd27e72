package io.leme.gateway.kind.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.network.allocation.Allocators;
import io.leme.gateway.kind.network.allocation.IpFamily;
import io.leme.gateway.kind.network.allocation.ServiceValues;
import io.leme.gateway.registry.ValueAllocator;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.view.ServiceView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives services their cluster IPs and node ports; each belongs to one service.
///
/// @param random chooses candidates
public record ServiceAllocator(
        ServiceNetwork network, Allocators allocators, RandomGenerator random)
        implements ValueAllocator {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceAllocator.class);
    private static final String NODE_PORT = ServiceTypes.NODE_PORT;
    private static final String HEALTH_PORT = ServiceTypes.HEALTH_PORT;

    /// Allocates all addresses and ports that a service requests or needs, or none.
    ///
    /// @param current previous state; null for a new service
    /// @return the guards of its write
    @Override
    public List<WriteGuard> reserve(
            ObjectNode service, @Nullable ObjectNode current, boolean dryRun) {
        if (!(service.path("spec") instanceof ObjectNode spec)
                || ServiceTypes.isExternalName(spec)) {
            return List.of();
        }
        // A create under a name that is taken allocates nothing, because kube-apiserver's repair
        // would report its addresses. The guard fails it also if the name has become free.
        Optional<WriteGuard> namesake =
                current == null
                        ? allocators
                                .services()
                                .find(NamespacedName.of(ObjectMeta.of(service)))
                                .map(allocators.services()::whileUnchanged)
                        : Optional.empty();
        var allocation =
                new ServiceAllocation(this, service, current, dryRun || namesake.isPresent());
        try {
            reserveAddresses(spec, allocation);
            reservePorts(spec, allocation, current == null);
            return namesake.map(List::of).orElseGet(allocation::guards);
        } catch (ApiException failure) {
            release(ObjectMeta.of(service), allocation.allocated(), 0);
            throw failure;
        }
    }

    /// Refuses addresses and node ports outside of the ranges, and one node port for two port
    /// numbers, which kube-apiserver does before it validates a new service.
    @Override
    public void requireReservable(ObjectNode service, boolean dryRun) {
        JsonNode spec = service.path("spec");
        if (ServiceTypes.isExternalName(spec)) {
            return;
        }
        var allocation = new ServiceAllocation(this, service, null, dryRun);
        for (String address : TextList.of(spec.path(ServiceClusterIps.ALL))) {
            IpAddress.parse(address).ifPresent(allocation::requireInRange);
        }
        Map<Integer, Integer> numbers = new HashMap<>();
        for (int i = 0; ServiceTypes.mayUseNodePorts(spec) && i < spec.path("ports").size(); i++) {
            int port = spec.path("ports").get(i).path(NODE_PORT).asInt(0);
            if (port != 0) {
                allocation.requireInRange(portPath(i), port);
                int number = spec.path("ports").get(i).path("port").asInt();
                if (numbers.computeIfAbsent(port, _ -> number) != number) {
                    throw allocation.taken(portPath(i), port);
                }
            }
        }
        if (ServiceTypes.needsHealthPort(spec) && spec.path(HEALTH_PORT).asInt(0) != 0) {
            allocation.requireHealthPortInRange(spec.path(HEALTH_PORT).asInt());
        }
    }

    /// kube-apiserver finds a duplicate in an update while it allocates, and has no reason for that
    /// error.
    static void requireDistinctPorts(JsonNode spec) {
        Set<String> seen = new HashSet<>();
        for (JsonNode port : spec.path("ports")) {
            int number = port.path(NODE_PORT).asInt(0);
            String pair = port.path("protocol").asText() + " " + number;
            if (number != 0 && ServiceTypes.mayUseNodePorts(spec) && !seen.add(pair)) {
                throw ApiErrors.unknown("duplicate nodePort: {" + pair + "}");
            }
        }
    }

    /// A service has an address for each of its families.
    private static void reserveAddresses(ObjectNode spec, ServiceAllocation allocation) {
        if (new ServiceView(spec).isHeadless()) {
            return;
        }
        List<String> addresses = new ArrayList<>(TextList.of(spec.path(ServiceClusterIps.ALL)));
        addresses.forEach(each -> IpAddress.parse(each).ifPresent(allocation::address));
        List<String> families = TextList.of(spec.path(ServiceClusterIps.FAMILIES));
        for (int i = addresses.size(); i < families.size(); i++) {
            IpFamily.named(families.get(i))
                    .ifPresent(family -> addresses.add(allocation.anyAddress(family).toString()));
        }
        if (!addresses.isEmpty()) {
            spec.put(ServiceClusterIps.FIRST, addresses.getFirst());
            ServiceClusterIps.set(spec, ServiceClusterIps.ALL, addresses);
        }
    }

    /// In a new service, the protocols of one port share a node port unless they ask for several.
    private static void reservePorts(ObjectNode spec, ServiceAllocation allocation, boolean isNew) {
        Map<Integer, Integer> byNumber = new HashMap<>();
        List<JsonNode> ports =
                ServiceTypes.mayUseNodePorts(spec)
                        ? spec.path("ports").valueStream().toList()
                        : List.of();
        for (int i = 0; i < ports.size(); i++) {
            int asked = ports.get(i).path(NODE_PORT).asInt(0);
            if (asked != 0) {
                allocation.port(portPath(i), asked);
                byNumber.putIfAbsent(ports.get(i).path("port").asInt(), asked);
            }
        }
        boolean health = ServiceTypes.needsHealthPort(spec);
        if (health && spec.has(HEALTH_PORT)) {
            allocation.healthPort(spec.path(HEALTH_PORT).asInt());
        }
        for (JsonNode port : ports) {
            if (ServiceTypes.needsNodePorts(spec) && !port.has(NODE_PORT)) {
                int number = port.path("port").asInt();
                ((ObjectNode) port)
                        .put(
                                NODE_PORT,
                                isNew
                                        ? byNumber.computeIfAbsent(
                                                number, _ -> allocation.anyPort())
                                        : allocation.anyPort());
            }
        }
        if (health && !spec.has(HEALTH_PORT)) {
            spec.put(HEALTH_PORT, allocation.anyHealthPort());
        }
    }

    private static String portPath(int index) {
        return "spec.ports[" + index + "]." + NODE_PORT;
    }

    /// @param before a stored state, or without a resourceVersion one that was reserved in vain
    @Override
    public void release(ObjectNode before, @Nullable ObjectNode remaining) {
        long heldUntil = revision(before);
        if (heldUntil > 0 && remaining != null) {
            heldUntil = Math.max(heldUntil, revision(remaining));
        }
        release(
                ObjectMeta.of(before),
                ServiceValues.of(before).without(ServiceValues.of(remaining)),
                heldUntil);
    }

    /// A failure is no failure of the request, whose write may be done. It leaves work for the
    /// repair.
    private void release(ObjectMeta service, ServiceValues values, long heldUntil) {
        values.addresses()
                .forEach(each ->
                        attempt(
                                each,
                                () -> allocators.addresses().release(each, service, heldUntil)));
        values.ports()
                .forEach(each ->
                        attempt(each, () -> allocators.ports().release(each, service, heldUntil)));
    }

    private static void attempt(Object value, Runnable release) {
        try {
            release.run();
        } catch (ApiException failure) {
            LOG.info("Can't release {}: {}", value, failure.status().message());
        }
    }

    private static long revision(ObjectNode service) {
        return service.at("/metadata/resourceVersion").asLong(0);
    }
}
