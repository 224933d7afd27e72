package io.leme.gateway.admission.podsecurity;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.view.ContainerView;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A pod, or a template for pods, as the checks read it.
record CheckedPod(JsonNode metadata, JsonNode spec) {
    private static final String SECURITY_CONTEXT = "/securityContext/";

    /// Those that set a field of their `securityContext` to a forbidden value.
    ///
    /// @param names `pod`, and the containers
    /// @param values the forbidden values
    record Setters(List<String> names, SortedSet<String> values) {
        boolean isEmpty() {
            return names.isEmpty();
        }

        /// For example `pod and containers "a", "b"`.
        @Override
        public String toString() {
            return String.join(" and ", names);
        }
    }

    CheckedPod(JsonNode pod) {
        this(pod.path("metadata"), pod.path("spec"));
    }

    /// All containers, in the order of messages.
    Stream<JsonNode> containers() {
        return ContainerView.LISTS.stream().flatMap(list -> spec.path(list).valueStream());
    }

    /// The names of some containers.
    List<String> containers(Predicate<JsonNode> selected) {
        return containers()
                .filter(selected)
                .map(container -> container.path("name").asText(""))
                .toList();
    }

    boolean isForWindows() {
        return spec.at("/os/name").asText("").equals("windows");
    }

    /// Whether its users, root among them, are others than those of the node.
    boolean hasUserNamespace() {
        return !spec.path("hostUsers").asBoolean(true);
    }

    /// The containers that have forbidden values.
    ///
    /// @param names of the containers
    /// @param values the forbidden values of all of them
    record Offenders(List<String> names, SortedSet<String> values) {
        boolean isEmpty() {
            return names.isEmpty();
        }
    }

    /// @param forbiddenValues finds those of one container
    Offenders offenders(Function<JsonNode, List<String>> forbiddenValues) {
        SortedSet<String> values = new TreeSet<>();
        List<String> names =
                containers(container -> {
                    List<String> found = forbiddenValues.apply(container);
                    values.addAll(found);
                    return !found.isEmpty();
                });
        return new Offenders(names, values);
    }

    /// Finds who sets a field that the pod and its containers have.
    ///
    /// @param field below `securityContext`, with slashes
    /// @param forbidden gets present values only
    Setters setters(String field, Predicate<JsonNode> forbidden) {
        SortedSet<String> values = new TreeSet<>();
        Predicate<JsonNode> sets =
                holder -> {
                    JsonNode value = holder.at(SECURITY_CONTEXT + field);
                    boolean found = isPresent(value) && forbidden.test(value);
                    if (found) {
                        values.add(value.asText(""));
                    }
                    return found;
                };
        List<String> names = new ArrayList<>();
        if (sets.test(spec)) {
            names.add("pod");
        }
        List<String> containers = containers(sets);
        if (!containers.isEmpty()) {
            names.add(Wording.containers(containers));
        }
        return new Setters(names, values);
    }

    /// The containers that have no value of such a field, neither of their own nor from the pod.
    List<String> containersWithout(String field) {
        return isPresent(spec.at(SECURITY_CONTEXT + field))
                ? List.of()
                : containers(container -> !isPresent(container.at(SECURITY_CONTEXT + field)));
    }

    private static boolean isPresent(JsonNode value) {
        return !value.isMissingNode() && !value.isNull();
    }
}
