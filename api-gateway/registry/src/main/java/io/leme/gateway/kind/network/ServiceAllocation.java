package io.leme.gateway.kind.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.network.allocation.ClusterIpAllocator;
import io.leme.gateway.kind.network.allocation.IpFamily;
import io.leme.gateway.kind.network.allocation.NodePortAllocator;
import io.leme.gateway.kind.network.allocation.ServiceValues;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.GoText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The values that one attempt to write a service allocates, and the guards of that write. An
/// unavailable value is rejected with the error of kube-apiserver.
final class ServiceAllocation {
    /// A transaction of the store has at most 128 comparisons. Further new values of one write are
    /// protected only by the age that an orphan must have.
    private static final int MAX_GUARDS = 120;

    private static final String PORT_TAKEN = "provided port is already allocated";

    private final ServiceAllocator allocator;
    private final ClusterIpAllocator addresses;
    private final NodePortAllocator ports;
    private final ObjectNode service;
    private final ObjectMeta meta;
    private final boolean isNew;
    private final boolean dryRun;

    /// These need no guard, because the write succeeds only while the service has them.
    private final ServiceValues stored;

    /// A missing node for a new service.
    private final JsonNode storedSpec;

    private final Set<IpAddress> newAddresses = new HashSet<>();
    private final Set<Integer> newPorts = new HashSet<>();
    private final List<WriteGuard> guards = new ArrayList<>();

    /// @param current previous state; null for a new service
    ServiceAllocation(
            ServiceAllocator allocator,
            ObjectNode service,
            @Nullable ObjectNode current,
            boolean dryRun) {
        this.allocator = allocator;
        this.addresses = allocator.allocators().addresses();
        this.ports = allocator.allocators().ports();
        this.service = service;
        this.meta = ObjectMeta.of(service);
        this.isNew = current == null;
        this.dryRun = dryRun;
        this.stored = ServiceValues.of(current);
        this.storedSpec = current == null ? MissingNode.getInstance() : current.path("spec");
    }

    List<WriteGuard> guards() {
        return guards.stream().limit(MAX_GUARDS).toList();
    }

    /// What has been allocated so far.
    ServiceValues allocated() {
        return dryRun ? ServiceValues.of(null) : new ServiceValues(newAddresses, newPorts);
    }

    void address(IpAddress address) {
        if (!stored.addresses().contains(address)) {
            requireInRange(address);
            if (!tryAddress(address)) {
                throw refused(address, "provided IP is already allocated");
            }
        }
    }

    IpAddress anyAddress(IpFamily family) {
        return addresses
                .offer(family, allocator.random(), this::tryAddress)
                .orElseThrow(() -> full("serviceIP for Service " + GoText.quoted(meta.name())));
    }

    void port(String path, int port) {
        if (isStoredHealthPort(port)
                && !storedSpec
                        .findValuesAsText(ServiceTypes.NODE_PORT)
                        .contains(Integer.toString(port))) {
            throw taken(path, port);
        }
        if (!hasPort(port)) {
            requireInRange(path, port);
            if (!tryPort(port)) {
                throw taken(path, port);
            }
        }
    }

    ApiException taken(String path, int port) {
        return invalid(FieldError.invalid(path, port, PORT_TAKEN));
    }

    /// Follows the requested node ports, none of which it may be.
    void healthPort(int port) {
        if (!isStoredHealthPort(port)) {
            requireHealthPortInRange(port);
            if (hasPort(port) || !tryPort(port)) {
                throw refusedHealthPort(port, PORT_TAKEN);
            }
        }
    }

    void requireHealthPortInRange(int port) {
        if (!ports.range().contains(port)) {
            throw refusedHealthPort(port, outOfRange());
        }
    }

    /// Unlike that of a node port, this error is an internal one in kube-apiserver, and restore
    /// tools tell them apart by that.
    private static ApiException refusedHealthPort(int port, String why) {
        return ApiErrors.internal(
                "failed to allocate requested HealthCheck NodePort " + port + ": " + why);
    }

    int anyPort() {
        return freePort().orElseThrow(() -> full("nodePort"));
    }

    int anyHealthPort() {
        return freePort().orElseThrow(() -> full("HealthCheck NodePort 0"));
    }

    private OptionalInt freePort() {
        return ports.candidates(allocator.random())
                .filter(each -> !hasPort(each) && tryPort(each))
                .findFirst();
    }

    private boolean isStoredHealthPort(int port) {
        return storedSpec.path(ServiceTypes.HEALTH_PORT).asInt(0) == port;
    }

    private boolean hasPort(int port) {
        return stored.ports().contains(port) || newPorts.contains(port);
    }

    private boolean tryAddress(IpAddress address) {
        boolean got =
                dryRun ? addresses.isFree(address, meta) : keep(addresses.allocate(address, meta));
        return got && newAddresses.add(address);
    }

    private boolean tryPort(int port) {
        boolean got = dryRun ? ports.isFree(port, meta) : keep(ports.allocate(port, meta, isNew));
        return got && newPorts.add(port);
    }

    private boolean keep(Optional<WriteGuard> guard) {
        guard.ifPresent(guards::add);
        return guard.isPresent();
    }

    /// kube-apiserver has another allocator for dry runs, with other words.
    void requireInRange(IpAddress address) {
        if (!addresses.isInRange(address)) {
            throw refused(
                    address,
                    allocator
                            .network()
                            .range(IpFamily.of(address))
                            .filter(_ -> dryRun)
                            .map(range ->
                                    ("the provided IP (%s) is not in the valid range."
                                                    + " The range of valid IPs is %s")
                                            .formatted(address, range))
                            .orElse("the provided network does not match the current range"));
        }
    }

    void requireInRange(String path, int port) {
        if (!ports.range().contains(port)) {
            throw invalid(FieldError.invalid(path, port, outOfRange()));
        }
    }

    private String outOfRange() {
        return "provided port is not in the valid range. The range of valid ports is "
                + ports.range();
    }

    private ApiException refused(IpAddress address, String why) {
        List<String> asked = TextList.of(service.path("spec").path(ServiceClusterIps.ALL));
        return invalid(
                FieldError.invalid(
                        "spec." + ServiceClusterIps.ALL,
                        FieldError.Verbatim.ofTexts(asked),
                        "failed to allocate IP " + address + ": " + why));
    }

    private ApiException invalid(FieldError error) {
        return ServiceFamilies.invalid(service, List.of(error));
    }

    private static ApiException full(String what) {
        return ApiErrors.internal("failed to allocate a " + what + ": range is full");
    }
}
