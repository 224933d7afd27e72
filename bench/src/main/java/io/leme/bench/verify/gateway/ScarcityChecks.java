package io.leme.bench.verify.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.RoundReport.GuaranteeViolation;
import io.leme.bench.verify.gateway.ObjectRevisions.StoredChange;
import io.leme.bench.verify.recording.RecordedHistory;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Checks that at no revision of the store two services share an address or a node port, or the
/// pods exceed their quota.
final class ScarcityChecks {
    static final String SERVICES = "/registry/services/specs/";
    static final String PODS = "/registry/pods/" + ScarcityClient.NAMESPACE + "/";

    private ScarcityChecks() {}

    /// The services, with their addresses and node ports.
    static ObjectRevisions<Set<String>> services(RecordedHistory history) {
        return new ObjectRevisions<>(history, SERVICES, (service, _) -> valuesOf(service));
    }

    private static Set<String> valuesOf(JsonNode service) {
        var values = new TreeSet<>(service.path("spec").findValuesAsText("nodePort"));
        values.add(service.at("/spec/clusterIP").asText());
        return values;
    }

    /// The pods, with the processors that they request.
    static ObjectRevisions<Integer> pods(RecordedHistory history) {
        String cpus = "/spec/containers/0/resources/requests/cpu";
        return new ObjectRevisions<>(history, PODS, (pod, _) -> pod.at(cpus).asInt());
    }

    static void run(RecordedHistory history, List<GuaranteeViolation> found) {
        ObjectRevisions<Set<String>> services = services(history);
        for (StoredChange<Set<String>> change : services.changes()) {
            Set<String> taken = change.after().orElse(Set.of());
            for (var other : services.at(change.revision()).entrySet()) {
                boolean shares = !Collections.disjoint(other.getValue(), taken);
                if (shares && !other.getKey().equals(change.name())) {
                    found.add(change.breaks(Guarantee.ALLOCATIONS, "it collides with " + other));
                }
            }
        }
        ObjectRevisions<Integer> pods = pods(history);
        for (StoredChange<Integer> change : pods.changes()) {
            Map<String, Integer> cpus = pods.at(change.revision());
            int sum = cpus.values().stream().mapToInt(Integer::intValue).sum();
            if (cpus.size() > ScarcityClient.MAX_PODS || sum > ScarcityClient.MAX_CPUS) {
                found.add(change.breaks(Guarantee.QUOTA, "the pods request " + cpus));
            }
        }
    }
}
