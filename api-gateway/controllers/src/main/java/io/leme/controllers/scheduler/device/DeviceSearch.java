package io.leme.controllers.scheduler.device;

import io.leme.controllers.config.DeviceMatcher;
import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.placement.DeviceId;
import io.leme.machinery.placement.DeviceTaint;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

/// Finds devices for the requests of a pod on one node: the first solution in the order of
/// alternatives, pools, slices and devices, by backtracking.
///
/// Threads: one; for one search.
final class DeviceSearch {
    private static final int MAX_DEVICES_OF_CLAIM = 32;

    /// In place of kube-scheduler's timeout, because the search may take exponential time.
    private static final int MAX_STEPS = 200_000;

    private final String node;
    private final List<DevicePool> pools;
    private final DeviceMatcher matcher;
    private final List<KubeObject> taintRules;
    private final List<Device> devices = new ArrayList<>();
    private final Set<DeviceId> used = new HashSet<>();
    private final Map<String, BigDecimal> countersLeft = new HashMap<>();
    private final List<DevicePick> picks = new ArrayList<>();
    private List<List<Candidates>> requests = List.of();
    private Optional<String> unsupported = Optional.empty();
    private int steps;

    /// The devices that are left for a request. One is dropped when it proves not to suit.
    private final class Candidates {
        final DeviceRequest request;
        final List<Device> all;
        final long needed;
        final BitSet open = new BitSet();
        final BitSet checked = new BitSet();

        Candidates(DeviceRequest request) {
            this.request = request;
            this.all = request.wantsAll() ? allSelectedBy(request) : devices;
            this.needed =
                    request.wantsAll()
                            ? Math.max(1, all.size())
                            : request.json().path("count").asLong(1);
            for (int i = 0; i < all.size(); i++) {
                open.set(i, request.hasAdminAccess() || !used.contains(all.get(i).id()));
            }
        }

        /// Selectors are evaluated as late as possible, and once.
        boolean suits(int index) {
            if (!checked.get(index)) {
                checked.set(index);
                open.set(index, isUsable(request, all.get(index)));
            }
            return open.get(index);
        }

        int openFrom(int index) {
            return open.get(index, all.size()).cardinality();
        }
    }

    DeviceSearch(
            NodeInfo node,
            DeviceObjects objects,
            DeviceMatcher matcher,
            Predicate<DeviceId> inUse) {
        this.node = node.name();
        this.pools = DevicePool.of(node, objects);
        this.matcher = matcher;
        this.taintRules = objects.taintRules();
        for (DevicePool pool : pools) {
            devices.addAll(pool.reachable());
            countersLeft.putAll(pool.countersLeft(inUse));
        }
        devices.stream().map(Device::id).filter(inUse).forEach(used::add);
    }

    /// @param wanted the alternatives of each request
    /// @return empty if there is no solution
    /// @throws AllocationException if a request can't be decided
    Optional<List<DevicePick>> run(List<List<DeviceRequest>> wanted) {
        requests =
                wanted.stream().map(each -> each.stream().map(Candidates::new).toList()).toList();
        return leastExclusive() <= devices.size() - used.size() && satisfy(0)
                ? Optional.of(picks)
                : Optional.empty();
    }

    /// Why [#run] has found no solution.
    String failure() {
        boolean invalid = pools.stream().anyMatch(pool -> pool.state() == DevicePool.State.INVALID);
        return unsupported.orElse(
                invalid ? "invalid resource pools were encountered" : "cannot allocate all claims");
    }

    /// How many free devices any solution takes.
    private long leastExclusive() {
        Map<NamespacedName, Long> byClaim = new HashMap<>();
        long exclusive = 0;
        for (List<Candidates> alternatives : requests) {
            DeviceRequest first = alternatives.getFirst().request;
            long least = alternatives.stream().mapToLong(each -> each.needed).min().orElseThrow();
            long before = byClaim.getOrDefault(first.claim().key(), 0L);
            if (least > MAX_DEVICES_OF_CLAIM - before) {
                throw first.error(
                        ("adding %d devices exceeds the claim limit of %d, with %d"
                                        + " already accounted for")
                                .formatted(least, MAX_DEVICES_OF_CLAIM, before));
            }
            byClaim.put(first.claim().key(), before + least);
            exclusive += first.hasAdminAccess() ? 0 : least;
        }
        return exclusive;
    }

    private List<Device> allSelectedBy(DeviceRequest request) {
        for (DevicePool pool : pools) {
            if (pool.state() != DevicePool.State.USABLE) {
                String state =
                        pool.state() == DevicePool.State.INVALID ? "invalid" : "being updated";
                throw request.error(
                        "asks for all devices, but resource pool "
                                + pool.id()
                                + " is currently "
                                + state);
            }
        }
        return devices.stream().filter(device -> request.selects(device, matcher)).toList();
    }

    private boolean isUsable(DeviceRequest request, Device device) {
        if (!request.selects(device, matcher)) {
            return false;
        }
        Optional<String> field = device.unsupportedField();
        if (field.isPresent()) {
            unsupported =
                    Optional.of(
                            "node(s) had devices with "
                                    + field.get()
                                    + ", which the built-in scheduler does not support");
            return false;
        }
        return DeviceTaint.of(device.id(), device.json(), taintRules)
                .noneMatch(taint -> taint.preventsAllocation(request.json().path("tolerations")));
    }

    /// Picks the devices of this request and of all later ones.
    private boolean satisfy(int request) {
        if (request == requests.size()) {
            return true;
        }
        for (Candidates each : requests.get(request)) {
            if (each.needed <= MAX_DEVICES_OF_CLAIM - picksOf(each.request.claim()).size()
                    && pick(request, each, 0, each.needed)) {
                return true;
            }
        }
        return false;
    }

    private boolean pick(int request, Candidates candidates, int from, long missing) {
        if (missing == 0) {
            return satisfy(request + 1);
        }
        for (int i = candidates.open.nextSetBit(from);
                i >= 0 && candidates.openFrom(i) >= missing;
                i = candidates.open.nextSetBit(i + 1)) {
            if (++steps > MAX_STEPS) {
                throw new AllocationException(
                        "node " + node + ": timed out trying to allocate devices");
            }
            var pick = new DevicePick(candidates.request, candidates.all.get(i));
            if (!isTaken(pick)
                    && candidates.suits(i)
                    && hasCounters(pick.device())
                    && keepsConstraints(pick)) {
                picks.add(pick);
                count(pick.device(), BigDecimal::subtract);
                if (pick(request, candidates, i + 1, missing - 1)) {
                    return true;
                }
                count(picks.removeLast().device(), BigDecimal::add);
            }
        }
        return false;
    }

    /// With admin access, a claim may have the devices of other claims.
    private boolean isTaken(DevicePick pick) {
        for (DevicePick other : picks) {
            if (other.device().id().equals(pick.device().id())
                    && (!pick.request().hasAdminAccess() || other.isFor(pick.request().claim()))) {
                return true;
            }
        }
        return false;
    }

    private boolean keepsConstraints(DevicePick pick) {
        boolean keeps = pick.suits(picksOf(pick.request().claim()));
        if (!keeps && pick.request().wantsAll()) {
            throw pick.request()
                    .error(
                            "cannot add device "
                                    + pick.device().id()
                                    + " because a claim constraint would not be satisfied");
        }
        return keeps;
    }

    private List<DevicePick> picksOf(KubeObject claim) {
        return picks.stream().filter(each -> each.isFor(claim)).toList();
    }

    private boolean hasCounters(Device device) {
        return device.consumption().entrySet().stream()
                .allMatch(each ->
                        countersLeft
                                        .getOrDefault(each.getKey(), BigDecimal.ZERO)
                                        .compareTo(each.getValue())
                                >= 0);
    }

    private void count(Device device, BinaryOperator<BigDecimal> change) {
        device.consumption().forEach((name, amount) -> countersLeft.merge(name, amount, change));
    }
}
