package io.leme.controllers.scheduler.volume;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.selector.LabelRequirement;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.placement.NodeSelector;
import io.leme.machinery.view.ClaimView;
import io.leme.machinery.view.VolumePhase;
import io.leme.machinery.view.VolumeView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The ways in which a delayed claim can get a volume.
///
/// @param selectedNode the node for which provisioning has already begun
/// @param candidates the existing volumes that suit it, the smallest first
record DelayedClaim(
        NamespacedName key,
        long bytes,
        Optional<String> selectedNode,
        List<Candidate> candidates,
        Provisioning provisioning) {
    /// Volumes with a `claimRef` by `NAMESPACE/NAME` of that claim, and the others by their class.
    private static final ObjectIndex TAKER =
            new ObjectIndex(volume -> {
                JsonNode claim = volume.spec().path("claimRef");
                return List.of(
                        claim.isObject()
                                ? claim.path("namespace").asText()
                                        + "/"
                                        + claim.path("name").asText()
                                : volume.asVolume().className());
            });

    record Candidate(String name, long bytes, Optional<NodeSelector> nodes) {
        static Candidate of(KubeObject volume) {
            long bytes = StorageObjects.bytes(volume.asVolume().size());
            return new Candidate(volume.name(), bytes, NodeSelector.ofVolume(volume));
        }
    }

    static DelayedClaim of(
            KubeObject claim,
            KubeObject storageClass,
            StorageObjects storage,
            VolumeReservations reservations) {
        long bytes = StorageObjects.bytes(claim.asClaim().size());
        return new DelayedClaim(
                claim.key(),
                bytes,
                claim.annotation(ClaimView.SELECTED_NODE)
                        .or(() -> reservations.selectedNode(claim.key())),
                candidates(claim, bytes, storage.volumes(), reservations),
                Provisioning.of(storageClass, bytes, storage));
    }

    /// The smallest volume that can be reached from the node and is not taken.
    Optional<String> volumeOn(NodeInfo node, Collection<String> taken) {
        for (Candidate volume : candidates) {
            if (volume.nodes().map(nodes -> nodes.matches(node.name(), node::label)).orElse(true)
                    && !taken.contains(volume.name())) {
                return Optional.of(volume.name());
            }
        }
        return Optional.empty();
    }

    /// If a suitable volume is pre-bound to the claim or reserved for it, no free volume is a
    /// candidate.
    private static List<Candidate> candidates(
            KubeObject claim, long bytes, Informer volumes, VolumeReservations reservations) {
        List<KubeObject> own = volumes.indexed(TAKER, claim.key().path());
        own.removeIf(volume -> !volume.asVolume().refersTo(claim.key(), claim.uid()));
        List<KubeObject> free = volumes.indexed(TAKER, claim.asClaim().className());
        Map<String, NamespacedName> reserved =
                free.isEmpty() ? Map.of() : reservations.claimsByVolume();
        free.stream()
                .filter(each -> claim.key().equals(reserved.get(each.name())))
                .forEach(own::add);
        free.removeIf(volume -> reserved.containsKey(volume.name()) || !isOffered(volume, claim));
        List<Candidate> meant = usable(own, claim, bytes);
        return meant.isEmpty() ? usable(free, claim, bytes) : meant;
    }

    /// Whether a volume without a `claimRef` can go to the claim.
    static boolean suits(KubeObject volume, KubeObject claim) {
        return claim.asClaim().volumeName().isEmpty()
                && volume.asVolume().className().equals(claim.asClaim().className())
                && isOffered(volume, claim)
                && !usable(List.of(volume), claim, StorageObjects.bytes(claim.asClaim().size()))
                        .isEmpty();
    }

    private static boolean isOffered(KubeObject volume, KubeObject claim) {
        return volume.asVolume().is(VolumePhase.AVAILABLE)
                && volume.matches(LabelSelector.ofObject(claim.spec().path("selector")))
                && volume.asVolume().accessModes().containsAll(claim.asClaim().accessModes());
    }

    private static List<Candidate> usable(List<KubeObject> volumes, KubeObject claim, long bytes) {
        return volumes.stream()
                .filter(volume -> !volume.isTerminating())
                .filter(volume -> agree(volume.asVolume(), claim.asClaim()))
                .map(Candidate::of)
                .filter(volume -> volume.bytes() >= bytes)
                .sorted(Comparator.comparingLong(Candidate::bytes).thenComparing(Candidate::name))
                .toList();
    }

    private static boolean agree(VolumeView volume, ClaimView claim) {
        return volume.volumeMode().equals(claim.volumeMode())
                && volume.attributesClassName().equals(claim.attributesClassName());
    }

    /// Where a storage class can make a new volume of one size.
    ///
    /// @param topologies the `allowedTopologies`, of which a node must match one; empty if the
    ///   class has no provisioner
    /// @param withCapacity the topologies with enough capacity, of which a node must also match one
    record Provisioning(List<LabelSelector> topologies, List<LabelSelector> withCapacity) {
        private static final List<LabelSelector> ALL_NODES = List.of(LabelSelector.EVERYTHING);

        static Provisioning of(KubeObject storageClass, long bytes, StorageObjects storage) {
            String provisioner = storageClass.tree().path("provisioner").asText();
            if (provisioner.equals("kubernetes.io/no-provisioner")) {
                return new Provisioning(List.of(), List.of());
            }
            JsonNode allowed = storageClass.tree().path("allowedTopologies");
            boolean reportsCapacity =
                    storage.csiDrivers()
                            .get("", provisioner)
                            .filter(driver -> driver.spec().path("storageCapacity").asBoolean())
                            .isPresent();
            return new Provisioning(
                    allowed.isEmpty()
                            ? ALL_NODES
                            : allowed.valueStream()
                                    .map(Provisioning::topology)
                                    .filter(term -> !term.isEverything())
                                    .toList(),
                    reportsCapacity
                            ? withCapacity(storageClass.name(), bytes, storage)
                            : ALL_NODES);
        }

        boolean isAllowedOn(NodeInfo node) {
            return topologies.stream().anyMatch(selector -> selector.matches(node::label));
        }

        boolean hasCapacityOn(NodeInfo node) {
            return withCapacity.stream().anyMatch(selector -> selector.matches(node::label));
        }

        private static LabelSelector topology(JsonNode term) {
            List<LabelRequirement> requirements = new ArrayList<>();
            for (JsonNode each : term.path("matchLabelExpressions")) {
                List<String> values = TextList.of(each.path("values"));
                requirements.add(
                        new LabelRequirement.In(each.path("key").asText(), Set.copyOf(values)));
            }
            return new LabelSelector(requirements);
        }

        private static List<LabelSelector> withCapacity(
                String className, long bytes, StorageObjects storage) {
            return storage.capacities().all().stream()
                    .map(KubeObject::tree)
                    .filter(each -> each.path("storageClassName").asText().equals(className))
                    .filter(each -> each.has("nodeTopology") && largestVolumeBytes(each) >= bytes)
                    .map(each -> LabelSelector.ofObject(each.path("nodeTopology")))
                    .toList();
        }

        private static long largestVolumeBytes(JsonNode capacity) {
            return StorageObjects.bytes(
                    capacity.path(
                            capacity.has("maximumVolumeSize") ? "maximumVolumeSize" : "capacity"));
        }
    }
}
