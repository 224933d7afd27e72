package io.leme.gateway.admission.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.machinery.view.TaintEffect;
import java.util.List;

/// Lets pods stay for a while on a node that is not ready or unreachable, unless they have
/// tolerations of their own for that.
public record DefaultTolerationSeconds(long notReadySeconds, long unreachableSeconds)
        implements AdmissionPlugin {

    @Override
    public void mutate(AdmissionRequest request) {
        ObjectNode pod = request.object();
        if (pod == null || !PodAdmission.isAbout(request)) {
            return;
        }
        ObjectNode spec = PodAdmission.spec(pod);
        add(spec, "node.kubernetes.io/not-ready", notReadySeconds);
        add(spec, "node.kubernetes.io/unreachable", unreachableSeconds);
    }

    private static void add(ObjectNode spec, String taint, long seconds) {
        if (!tolerates(spec.path("tolerations"), taint)) {
            spec.withArrayProperty("tolerations")
                    .addObject()
                    .put("key", taint)
                    .put("operator", "Exists")
                    .put("effect", TaintEffect.NO_EXECUTE.text())
                    .set("tolerationSeconds", number(seconds));
        }
    }

    /// The node that a parser would make, so that equal objects have equal trees.
    private static JsonNode number(long value) {
        return value == (int) value ? IntNode.valueOf((int) value) : LongNode.valueOf(value);
    }

    private static boolean tolerates(JsonNode tolerations, String taint) {
        return tolerations
                .valueStream()
                .anyMatch(each ->
                        List.of("", taint).contains(each.path("key").asText(""))
                                && List.of("", TaintEffect.NO_EXECUTE.text())
                                        .contains(each.path("effect").asText("")));
    }
}
