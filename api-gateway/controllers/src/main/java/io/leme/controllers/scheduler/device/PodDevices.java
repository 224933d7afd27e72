package io.leme.controllers.scheduler.device;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.config.DeviceMatcher;
import io.leme.controllers.scheduler.filter.NodeFilter;
import io.leme.controllers.scheduler.filter.NodeRejection;
import io.leme.controllers.scheduler.filter.Obstacle;
import io.leme.controllers.scheduler.filter.UnschedulableException;
import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.placement.DeviceClaims;
import io.leme.machinery.placement.NodeSelector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The claims of a pod, as they are during one attempt to schedule it.
///
/// Threads: the scheduling loop.
public final class PodDevices implements NodeFilter {
    private static final int MAX_ALTERNATIVES = 8;
    private static final NodeRejection ELSEWHERE =
            rejection("resourceclaim not available on the node");
    private static final NodeRejection LEFT_OVER =
            rejection("cannot schedule extended resource claim");

    private final DeviceObjects objects;
    private final DeviceReservations reservations;
    private final DeviceMatcher matcher;
    private final ExtendedResources extended;
    private final List<DevicePlan.Reserve> allocated = new ArrayList<>();
    private final List<KubeObject> unallocated = new ArrayList<>();
    private final List<List<DeviceRequest>> requests = new ArrayList<>();
    private final Map<String, Solution> solutions = new HashMap<>();

    /// A claim for extended resources from an attempt that has failed.
    private Optional<KubeObject> leftOver = Optional.empty();

    /// A claim that keeps the pod off a node, and that no other pod uses.
    private Optional<KubeObject> misplaced = Optional.empty();

    private record Solution(List<DevicePick> picks, Optional<ExtendedResources.NewClaim> created) {}

    PodDevices(
            DeviceObjects objects,
            DeviceReservations reservations,
            DeviceMatcher matcher,
            ExtendedResources extended) {
        this.objects = objects;
        this.reservations = reservations;
        this.matcher = matcher;
        this.extended = extended;
    }

    private static NodeRejection rejection(String reason) {
        return NodeRejection.unresolvable(Obstacle.DEVICES, reason);
    }

    /// Reads the claims of the pod.
    ///
    /// @return false if one does not exist, is being deleted, or belongs to another pod
    public boolean readClaims() throws UnschedulableException {
        KubeObject pod = extended.pod();
        Set<String> seen = new HashSet<>();
        for (JsonNode entry : pod.spec().path("resourceClaims")) {
            Optional<String> name = DeviceClaims.nameOf(pod, entry).filter(seen::add);
            if (DeviceClaims.awaitsClaim(pod, entry)
                    || (name.isPresent()
                            && !read(new NamespacedName(pod.namespace(), name.get()), entry))) {
                return false;
            }
        }
        for (KubeObject claim : unallocated) {
            requests.addAll(DeviceRequest.of(claim, objects.classes()));
        }
        leftOver =
                objects.claims().controlledBy(pod).stream()
                        .filter(ExtendedResources::isClaimOfScheduler)
                        .findFirst();
        return true;
    }

    private boolean read(NamespacedName key, JsonNode entry) {
        Optional<DevicePlan.Allocate> planned = reservations.of(key);
        KubeObject claim = objects.claims().get(key).orElse(null);
        if (claim == null
                || claim.isTerminating()
                || (!entry.has("resourceClaimName") && !claim.isControlledBy(extended.pod()))) {
            return false;
        }
        if (DeviceClaims.isAllocated(claim)) {
            allocated.add(new DevicePlan.Reserve(claim, claim.status().path("allocation")));
        } else if (planned.isPresent() && planned.get().claim().uid().equals(claim.uid())) {
            allocated.add(new DevicePlan.Reserve(claim, planned.get().allocation()));
        } else {
            unallocated.add(claim);
        }
        return true;
    }

    /// The extended resources that a node need not have itself.
    public Set<String> extendedResources() {
        return extended.classes().keySet();
    }

    @Override
    public @Nullable NodeRejection check(NodeInfo node) {
        if (leftOver.isPresent()) {
            return LEFT_OVER;
        }
        Optional<ExtendedResources.NewClaim> created = extended.claimOn(node);
        List<List<DeviceRequest>> wanted = new ArrayList<>(requests);
        try {
            if (created.isPresent()) {
                wanted.addAll(DeviceRequest.of(created.get().claim(), objects.classes()));
            }
        } catch (UnschedulableException classDeleted) {
            return rejection(String.valueOf(classDeleted.getMessage()));
        }
        List<DevicePick> picks = List.of();
        if (!wanted.isEmpty()) {
            var search =
                    new DeviceSearch(
                            node,
                            objects,
                            matcher,
                            id ->
                                    reservations.has(id)
                                            || DeviceObjects.isAllocated(objects.claims(), id));
            picks = search.run(wanted).orElse(null);
            if (picks == null) {
                return rejection(search.failure());
            }
        }
        solutions.put(node.name(), new Solution(picks, created));
        return reachesAllocated(node) ? null : ELSEWHERE;
    }

    private boolean reachesAllocated(NodeInfo node) {
        boolean reaches = true;
        for (DevicePlan.Reserve each : allocated) {
            Optional<NodeSelector> nodes = NodeSelector.of(each.allocation().path("nodeSelector"));
            if (nodes.isPresent() && !nodes.get().matches(node.name(), node::label)) {
                reaches = false;
                misplaced =
                        misplaced.or(() -> Optional.of(each.claim()).filter(this::hasNoOtherUser));
            }
        }
        return reaches;
    }

    private boolean hasNoOtherUser(KubeObject claim) {
        int own = DeviceClaims.isReservedFor(claim, extended.pod()) ? 1 : 0;
        return DeviceClaims.isAllocated(claim) && DeviceClaims.consumers(claim).size() == own;
    }

    /// The claim whose devices are given up if the pod fits nowhere, so that it may get others.
    Optional<KubeObject> obstructingClaim() {
        return leftOver.or(() -> misplaced);
    }

    /// Higher where the requests get earlier alternatives.
    ///
    /// @param node has passed the filter
    public long preference(NodeInfo node) {
        List<DevicePick> picks = solution(node).picks();
        long score = 0;
        for (List<DeviceRequest> alternatives : requests) {
            for (int i = 0; i < alternatives.size(); i++) {
                DeviceRequest each = alternatives.get(i);
                if (each.name().contains("/")
                        && picks.stream().anyMatch(pick -> pick.request().equals(each))) {
                    score += MAX_ALTERNATIVES - i;
                }
            }
        }
        return score;
    }

    /// @param node has passed the filter
    /// @return empty if nothing is to be written
    public Optional<DevicePlan> plan(NodeInfo node) {
        Solution solution = solution(node);
        Function<KubeObject, JsonNode> allocation =
                claim ->
                        Allocations.of(
                                claim,
                                solution.picks().stream()
                                        .filter(pick -> pick.isFor(claim))
                                        .toList(),
                                node.name());
        List<DevicePlan.Step> steps = new ArrayList<>(allocated);
        unallocated.forEach(
                claim -> steps.add(new DevicePlan.Allocate(claim, allocation.apply(claim))));
        solution.created()
                .ifPresent(each ->
                        steps.add(
                                new DevicePlan.Create(
                                        each.claim(),
                                        allocation.apply(each.claim()),
                                        each.mappings())));
        return steps.isEmpty()
                ? Optional.empty()
                : Optional.of(new DevicePlan(extended.pod(), steps));
    }

    private Solution solution(NodeInfo node) {
        return Objects.requireNonNull(solutions.get(node.name()));
    }
}
