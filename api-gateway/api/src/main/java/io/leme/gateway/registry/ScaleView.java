package io.leme.gateway.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.fields.ReplicasOwners;
import io.leme.machinery.meta.GroupKind;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.FieldError;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The `scale` subresource of a workload, a `Scale` of `autoscaling/v1`.
///
/// @param specPath path of the desired number of replicas, field names from the top
/// @param statusPath path of the current number of replicas
/// @param selector the label selector of the pods, in query syntax
/// @param replicas translates the field manager of the desired number between workload and scale
public record ScaleView(
        List<String> specPath,
        List<String> statusPath,
        Function<ObjectNode, String> selector,
        ReplicasOwners replicas)
        implements SubresourceView {
    /// The columns of a `Scale`, the same for all workloads.
    public static final List<TableColumn> COLUMNS =
            List.of(
                    TableColumn.NAME,
                    TableColumn.number(
                            "Desired",
                            "How many replicas are wanted.",
                            scale -> scale.at("/spec/replicas").asInt(0)),
                    TableColumn.number(
                            "Available",
                            "How many replicas there are.",
                            scale -> scale.at("/status/replicas").asInt(0)),
                    TableColumn.AGE);

    private static final String OWNERS = "managedFields";
    private static final GroupKind KIND = new GroupKind("autoscaling", "Scale");
    private static final List<String> SHOWN_METADATA =
            List.of("name", "namespace", "uid", "resourceVersion", "creationTimestamp");

    public ScaleView {
        specPath = List.copyOf(specPath);
        statusPath = List.copyOf(statusPath);
    }

    /// The scale of a built-in workload.
    ///
    /// @param apiVersion of the workload
    public static ScaleView of(String apiVersion, Function<ObjectNode, String> selector) {
        List<String> specPath = List.of("spec", "replicas");
        return new ScaleView(
                specPath,
                List.of("status", "replicas"),
                selector,
                new ReplicasOwners(Map.of(apiVersion, specPath)));
    }

    @Override
    public ObjectNode show(ObjectNode object) {
        ObjectNode scale = JsonNodeFactory.instance.objectNode();
        scale.put("kind", "Scale").put("apiVersion", "autoscaling/v1");
        ObjectNode metadata = scale.putObject("metadata");
        for (String field : SHOWN_METADATA) {
            JsonNode value = object.path("metadata").path(field);
            if (!value.isMissingNode()) {
                metadata.set(field, value);
            }
        }
        ObjectNode spec = scale.putObject("spec");
        int wanted = JsonFields.at(object, specPath).asInt(0);
        if (wanted != 0) {
            spec.put("replicas", wanted);
        }
        ObjectNode status = scale.putObject("status");
        status.put("replicas", JsonFields.at(object, statusPath).asInt(0));
        String text = selector.apply(object);
        JsonFields.putUnlessEmpty(status, "selector", text);
        return scale;
    }

    @Override
    public void write(ObjectNode view, ObjectNode object) {
        int replicas = view.at("/spec/replicas").asInt(0);
        if (replicas < 0) {
            throw ApiErrors.invalid(
                    KIND,
                    ObjectMeta.of(view).name(),
                    List.of(
                            FieldError.invalid(
                                    "spec.replicas",
                                    replicas,
                                    "must be greater than or equal to 0")));
        }
        ObjectNode owner = object;
        for (String name : specPath.subList(0, specPath.size() - 1)) {
            owner = owner.withObjectProperty(name);
        }
        owner.put(specPath.getLast(), replicas);
    }

    @Override
    public ArrayNode owners(ObjectNode object) {
        return replicas.toScale(object.path("metadata").path(OWNERS));
    }

    @Override
    public void writeOwners(JsonNode owners, ObjectNode object, String apiVersion) {
        ObjectNode metadata = ObjectMeta.of(object).writable();
        ArrayNode entries = replicas.toWorkload(metadata.path(OWNERS), owners, apiVersion);
        if (entries.isEmpty()) {
            metadata.remove(OWNERS);
        } else {
            metadata.set(OWNERS, entries);
        }
    }
}
