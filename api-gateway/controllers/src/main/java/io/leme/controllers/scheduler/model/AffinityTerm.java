package io.leme.controllers.scheduler.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.ApiFields;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.selector.LabelSelector;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A term of the pod affinity or anti-affinity of a pod. The API server has already merged
/// `matchLabelKeys` and `mismatchLabelKeys` into its selector.
///
/// @param weight what each selected pod adds to the score of the nodes in its domain
/// @param selector empty if the term selects no pod
/// @param namespaceSelector selects namespaces in addition to `namespaces`
public record AffinityTerm(
        Kind kind,
        int weight,
        String topologyKey,
        Optional<LabelSelector> selector,
        Set<String> namespaces,
        Optional<LabelSelector> namespaceSelector) {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

    /// The placement that the term asks for.
    public enum Kind {
        REQUIRED_AFFINITY,
        REQUIRED_ANTI_AFFINITY,
        /// Affinity if the weight is positive, else anti-affinity.
        PREFERENCE
    }

    static List<AffinityTerm> of(KubeObject pod) {
        JsonNode near = pod.spec().path("affinity").path("podAffinity");
        JsonNode apart = pod.spec().path("affinity").path("podAntiAffinity");
        List<AffinityTerm> terms = new ArrayList<>();
        near.path(REQUIRED).forEach(term -> terms.add(of(pod, term, Kind.REQUIRED_AFFINITY, 1)));
        apart.path(REQUIRED)
                .forEach(term -> terms.add(of(pod, term, Kind.REQUIRED_ANTI_AFFINITY, 0)));
        near.path(PREFERRED).forEach(term -> terms.add(preference(pod, term, 1)));
        apart.path(PREFERRED).forEach(term -> terms.add(preference(pod, term, -1)));
        return List.copyOf(terms);
    }

    private static AffinityTerm preference(KubeObject pod, JsonNode weighted, int sign) {
        int weight = sign * weighted.path("weight").asInt();
        return of(pod, weighted.path("podAffinityTerm"), Kind.PREFERENCE, weight);
    }

    private static AffinityTerm of(KubeObject pod, JsonNode term, Kind kind, int weight) {
        Optional<LabelSelector> namespaceSelector =
                ApiFields.selector(term.path("namespaceSelector"));
        Set<String> namespaces = Set.copyOf(TextList.of(term.path("namespaces")));
        return new AffinityTerm(
                kind,
                weight,
                term.path("topologyKey").asText(),
                ApiFields.selector(term.path("labelSelector")),
                namespaces.isEmpty() && namespaceSelector.isEmpty()
                        ? Set.of(pod.namespace())
                        : namespaces,
                namespaceSelector);
    }

    public boolean selects(PodFootprint pod, Informer allNamespaces) {
        if (selector.isEmpty() || !pod.matches(selector.get())) {
            return false;
        }
        String namespace = pod.key().namespace();
        return namespaces.contains(namespace)
                || coversAllNamespaces()
                || namespaceSelector
                        .flatMap(wanted ->
                                allNamespaces
                                        .get("", namespace)
                                        .map(found -> found.matches(wanted)))
                        .orElse(false);
    }

    /// The pods that the term selects, given the present labels of the namespaces.
    public PodSelection selection(Informer allNamespaces) {
        if (selector.isEmpty()) {
            return PodSelection.NONE;
        }
        if (coversAllNamespaces()) {
            return new PodSelection(Optional.empty(), selector.get(), true);
        }
        Set<String> names = new HashSet<>(namespaces);
        namespaceSelector.ifPresent(
                wanted -> allNamespaces.select("", wanted).forEach(each -> names.add(each.name())));
        return new PodSelection(Optional.of(names), selector.get(), true);
    }

    private boolean coversAllNamespaces() {
        return namespaceSelector.isPresent() && namespaceSelector.get().isEverything();
    }
}
