package io.leme.gateway.admission.podsecurity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.release.KubernetesRelease;
import io.leme.machinery.meta.status.GoText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/// The pods that a namespace has when it gets a stricter standard. They stay as they are; the
/// client is warned of those that could not be created any more.
///
/// @param nanoTime a clock
record ExistingPods(
        String namespace,
        List<ObjectNode> pods,
        PodSecurityConfiguration.Exemptions exemptions,
        KubernetesRelease release,
        LongSupplier nanoTime) {
    private static final int MAX_PODS = 3000;
    private static final long MAX_NANOS = 1_000_000_000;

    /// @param indexes of the pods to check, because the trees of all may not fit into memory
    /// @param total of the pods that are not known to be exempt
    private record Selection(List<Integer> indexes, int total) {}

    /// The texts of the warnings; none if all checked pods are allowed.
    List<String> warnings(SecurityStandard standard) {
        long start = nanoTime.getAsLong();
        var names = new TreeMap<String, TreeSet<String>>();
        int checked = 0;
        Selection selection = byController();
        for (int index : selection.indexes()) {
            if (checked == MAX_PODS || nanoTime.getAsLong() - start > MAX_NANOS) {
                break;
            }
            checked++;
            ObjectNode pod = pods.get(index);
            var violations =
                    PodSecurityStandards.violations(standard.asOf(release), new CheckedPod(pod));
            if (!violations.isEmpty()) {
                names.computeIfAbsent(Violation.reasons(violations), _ -> new TreeSet<>())
                        .add(pod.at("/metadata/name").asText(""));
            }
        }
        List<String> warnings = new ArrayList<>();
        if (checked < selection.total()) {
            warnings.add(
                    "new PodSecurity enforce level only checked against the first %d of %d existing"
                                    .formatted(checked, selection.total())
                            + " pods");
        }
        if (!names.isEmpty()) {
            warnings.add(
                    "existing pods in namespace %s violate the new PodSecurity enforce level %s"
                            .formatted(
                                    GoText.quoted(namespace), GoText.quoted(standard.toString())));
        }
        names.entrySet().stream()
                .map(each -> subject(each.getValue()) + ": " + each.getKey())
                .sorted()
                .forEach(warnings::add);
        return warnings;
    }

    /// First one pod of each controller, whose others are most likely the same.
    private Selection byController() {
        int total = pods.size();
        Set<String> controllers = new HashSet<>();
        List<Integer> first = new ArrayList<>();
        List<Integer> others = new ArrayList<>();
        for (int index = 0; index < pods.size() && first.size() < MAX_PODS; index++) {
            ObjectNode pod = pods.get(index);
            if (exemptions.hasRuntimeClassOf(new CheckedPod(pod))) {
                total--;
                continue;
            }
            String controller = controller(pod);
            boolean isFirst = controller.isEmpty() || controllers.add(controller);
            (isFirst ? first : others).add(index);
        }
        first.addAll(others);
        return new Selection(first, total);
    }

    private static String controller(ObjectNode pod) {
        for (JsonNode owner : pod.at("/metadata/ownerReferences")) {
            if (owner.path("controller").asBoolean(false)) {
                return owner.path("uid").asText("");
            }
        }
        return "";
    }

    private static String subject(TreeSet<String> names) {
        int others = names.size() - 1;
        return switch (others) {
            case 0 -> names.getFirst();
            case 1 -> names.getFirst() + " (and 1 other pod)";
            default -> "%s (and %d other pods)".formatted(names.getFirst(), others);
        };
    }
}
