package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.TableColumn;
import io.leme.gateway.registry.VersionConversion;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.meta.GroupVersion;
import java.util.ArrayList;
import java.util.List;

/// Converts autoscalers between `autoscaling/v2`, in which they are stored, and `autoscaling/v1`,
/// which has one target for CPU utilization and no other metrics.
public final class AutoscalingV1Conversion {
    private static final GroupVersion GROUP_VERSION = new GroupVersion("autoscaling", "v1");
    private static final String STORED_VERSION = "autoscaling/v2";

    /// Always present in v1, and omitted in v2 where it is 0.
    private static final String REPLICAS = "currentReplicas";

    private static final List<String> SHARED_STATUS =
            List.of("observedGeneration", "lastScaleTime", REPLICAS, "desiredReplicas");

    private final AutoscalingV1Annotations annotations;

    public AutoscalingV1Conversion(ObjectDecoder decoder) {
        this.annotations = new AutoscalingV1Annotations(decoder);
    }

    public ResourceDefinition definition(ResourceDefinition stored) {
        return stored.as(
                        GROUP_VERSION.resource(stored.resource().resource()),
                        GROUP_VERSION.kind(stored.kind().kind()))
                .withColumns(stored.columns().stream().map(this::ofStoredForm).toList());
    }

    /// Both versions have the same cells, which are computed from the v2 form, because it has all
    /// fields.
    private TableColumn ofStoredForm(TableColumn column) {
        return column.withCell((object, now) -> column.cell().of(stored(object.deepCopy()), now));
    }

    public VersionConversion conversion() {
        return new VersionConversion.OfTrees(AutoscalingV1Conversion::served, this::stored);
    }

    private static ObjectNode served(ObjectNode stored) {
        ObjectNode result = envelope(stored, GROUP_VERSION.toString());
        ObjectNode spec = result.putObject("spec");
        JsonNode from = stored.path("spec");
        for (String field : List.of("scaleTargetRef", "minReplicas", "maxReplicas")) {
            copy(from, spec, field, field);
        }
        List<JsonNode> others = new ArrayList<>();
        for (JsonNode metric : from.path("metrics")) {
            if (isCpuUtilization(metric)) {
                copy(
                        metric.at("/resource/target"),
                        spec,
                        "averageUtilization",
                        "targetCPUUtilizationPercentage");
            } else {
                others.add(metric);
            }
        }
        AutoscalingV1Annotations.write(stored, others, result);
        ObjectNode status = result.putObject("status").put(REPLICAS, 0).put("desiredReplicas", 0);
        SHARED_STATUS.forEach(field -> copy(stored.path("status"), status, field, field));
        for (JsonNode metric : stored.at("/status/currentMetrics")) {
            if (isCpuUtilization(metric)) {
                copy(
                        metric.at("/resource/current"),
                        status,
                        "averageUtilization",
                        "currentCPUUtilizationPercentage");
            }
        }
        return result;
    }

    private ObjectNode stored(ObjectNode served) {
        ObjectNode result = envelope(served, STORED_VERSION);
        ObjectNode spec = result.putObject("spec");
        JsonNode from = served.path("spec");
        for (String field : List.of("scaleTargetRef", "minReplicas", "maxReplicas")) {
            copy(from, spec, field, field);
        }
        ArrayNode metrics = JsonNodeFactory.instance.arrayNode();
        JsonNode percentage = from.path("targetCPUUtilizationPercentage");
        if (percentage.isNumber()) {
            ObjectNode resource = metrics.addObject().put("type", "Resource").putObject("resource");
            resource.put("name", "cpu")
                    .putObject("target")
                    .put("type", "Utilization")
                    .set("averageUtilization", percentage);
        }

        ObjectNode status = result.putObject("status");
        SHARED_STATUS.forEach(field -> copy(served.path("status"), status, field, field));
        if (status.path(REPLICAS).asInt(0) == 0) {
            status.remove(REPLICAS);
        }
        JsonNode used = served.at("/status/currentCPUUtilizationPercentage");
        if (used.isNumber()) {
            ObjectNode metric = status.putArray("currentMetrics").addObject();
            metric.put("type", "Resource")
                    .putObject("resource")
                    .put("name", "cpu")
                    .putObject("current")
                    .set("averageUtilization", used);
        }
        annotations.restore(result);
        if (!metrics.isEmpty()) {
            spec.withArrayProperty("metrics").addAll(metrics);
        }
        return result;
    }

    private static boolean isCpuUtilization(JsonNode metric) {
        JsonNode resource = metric.path("resource");
        JsonNode value =
                resource.has("target") ? resource.path("target") : resource.path("current");
        return resource.path("name").asText("").equals("cpu") && value.has("averageUtilization");
    }

    private static ObjectNode envelope(ObjectNode object, String apiVersion) {
        ObjectNode result = JsonNodeFactory.instance.objectNode();
        result.set("kind", object.path("kind"));
        result.put("apiVersion", apiVersion);
        result.set("metadata", object.path("metadata"));
        return result;
    }

    private static void copy(JsonNode from, ObjectNode to, String field, String as) {
        if (from.has(field)) {
            to.set(as, from.get(field));
        }
    }
}
