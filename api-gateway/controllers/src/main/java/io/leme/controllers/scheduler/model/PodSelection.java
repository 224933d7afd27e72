package io.leme.controllers.scheduler.model;

import io.leme.machinery.meta.selector.LabelRequirement;
import io.leme.machinery.meta.selector.LabelSelector;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The pods that an affinity term or a spread constraint counts.
///
/// @param namespaces empty for all
public record PodSelection(
        Optional<Set<String>> namespaces, LabelSelector selector, boolean includesTerminating) {
    static final PodSelection NONE =
            new PodSelection(Optional.of(Set.of()), LabelSelector.EVERYTHING, false);

    public boolean contains(PodFootprint pod) {
        return (includesTerminating || !pod.terminating())
                && (namespaces.isEmpty() || namespaces.get().contains(pod.key().namespace()))
                && pod.matches(selector);
    }

    /// The pods that are in both selections.
    public PodSelection and(PodSelection other) {
        List<LabelRequirement> requirements = new ArrayList<>(selector.requirements());
        requirements.addAll(other.selector.requirements());
        Optional<Set<String>> common =
                namespaces.or(other::namespaces).map(names -> new HashSet<>(names));
        common.ifPresent(names -> other.namespaces.ifPresent(names::retainAll));
        return new PodSelection(
                common,
                new LabelSelector(requirements),
                includesTerminating && other.includesTerminating);
    }
}
