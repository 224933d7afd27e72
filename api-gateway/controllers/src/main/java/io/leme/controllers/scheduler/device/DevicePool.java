package io.leme.controllers.scheduler.device;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.placement.DeviceClaims;
import io.leme.machinery.placement.DeviceId;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The newest generation of a pool, as one node sees it.
///
/// @param reachable the devices that the node can use; none unless the pool is complete and valid
/// @param all also those of other nodes, which may take from the same counters
record DevicePool(
        String id,
        State state,
        List<Device> reachable,
        List<Device> all,
        Map<String, BigDecimal> counters) {
    enum State {
        USABLE,
        /// It has not as many slices as they say.
        INCOMPLETE,
        /// It has a name twice, or lacks a counter that a device takes from.
        INVALID
    }

    /// The pools of a node, in the order of their ids.
    static List<DevicePool> of(NodeInfo node, DeviceObjects objects) {
        Map<String, List<KubeObject>> byPool = new TreeMap<>();
        Stream.concat(objects.slicesOn(node.name()).stream(), objects.slicesOn("").stream())
                .filter(slice ->
                        Device.reaches(slice.spec(), node)
                                || (slice.spec().has("perDeviceNodeSelection")
                                        && Device.in(slice)
                                                .anyMatch(
                                                        each -> Device.reaches(each.json(), node))))
                .forEach(slice ->
                        byPool.computeIfAbsent(DeviceId.poolOf(slice), _ -> new ArrayList<>())
                                .add(slice));
        List<DevicePool> pools = new ArrayList<>();
        byPool.forEach((id, ofNode) -> {
            List<KubeObject> seen = DeviceClaims.newestOfPool(ofNode);
            List<KubeObject> whole =
                    isComplete(seen) ? seen : DeviceClaims.newestOfPool(objects.slicesOf(id));
            if (!whole.isEmpty()
                    && DeviceClaims.poolGeneration(whole.getFirst())
                            == DeviceClaims.poolGeneration(seen.getFirst())) {
                pools.add(of(id, whole, node));
            }
        });
        return pools;
    }

    private static DevicePool of(String id, List<KubeObject> slices, NodeInfo node) {
        if (!isComplete(slices)) {
            return new DevicePool(id, State.INCOMPLETE, List.of(), List.of(), Map.of());
        }
        List<Device> all = slices.stream().flatMap(Device::in).toList();
        List<JsonNode> sets =
                slices.stream()
                        .flatMap(slice -> slice.spec().path("sharedCounters").valueStream())
                        .toList();
        Map<String, BigDecimal> counters = new HashMap<>();
        sets.forEach(set -> counters.putAll(Device.counters(id, set.path("name"), set)));
        boolean valid =
                all.stream().map(Device::id).distinct().count() == all.size()
                        && sets.stream().map(set -> set.path("name")).distinct().count()
                                == sets.size()
                        && all.stream()
                                .allMatch(each ->
                                        counters.keySet().containsAll(each.consumption().keySet()));
        if (!valid) {
            return new DevicePool(id, State.INVALID, List.of(), List.of(), Map.of());
        }
        List<Device> reachable =
                all.stream().filter(each -> Device.reaches(each.placement(), node)).toList();
        return new DevicePool(id, State.USABLE, reachable, all, counters);
    }

    private static boolean isComplete(List<KubeObject> slices) {
        return slices.size() == slices.getFirst().spec().at("/pool/resourceSliceCount").asLong();
    }

    /// What the devices in use leave of each counter.
    Map<String, BigDecimal> countersLeft(Predicate<DeviceId> inUse) {
        Map<String, BigDecimal> left = new HashMap<>(counters);
        if (!left.isEmpty()) {
            all.stream()
                    .filter(each -> inUse.test(each.id()))
                    .forEach(each ->
                            each.consumption()
                                    .forEach((name, amount) ->
                                            left.merge(name, amount, BigDecimal::subtract)));
        }
        return left;
    }
}
