package io.leme.gateway.controller.flow;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.rules.StandardFlows;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.view.Condition;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The writes to flow schemas and priority levels. They are idempotent, so several gateways may
/// make them at once.
record FlowObjects(Resource schemas, Resource levels, InstantSource clock) {
    private static final RequestContext CONTEXT =
            RequestContext.GATEWAY.by("api-priority-and-fairness");
    private static final String DANGLING = "Dangling";
    private static final WriteOptions PRODUCER =
            WriteOptions.DEFAULT.managedBy("api-priority-and-fairness-config-producer-v1");
    private static final WriteOptions CONSUMER =
            new WriteOptions(
                    false,
                    "api-priority-and-fairness-config-consumer-v1",
                    FieldValidation.WARN,
                    true);

    /// Creates the standard objects that are missing, and undoes changes to the others.
    void ensureStandard() {
        ensure(levels, StandardFlows.levels());
        ensure(schemas, StandardFlows.schemas());
    }

    /// The objects by name.
    static Map<String, ObjectNode> read(Resource resource, ListOptions options) {
        return resource.listReadable("", options).items().stream()
                .collect(Collectors.toMap(each -> each.name().name(), ApiObject::tree));
    }

    /// Sets the condition `Dangling` of a schema, unless it is up to date or the schema has
    /// changed.
    ///
    /// @param levelNames may be outdated, so they only tell whether to ask the store
    void reportLevel(ObjectNode schema, Set<String> levelNames) {
        String level = schema.at("/spec/priorityLevelConfiguration/name").asText();
        String reported = Condition.find(schema.path("status"), DANGLING).message();
        if (reported.equals(message(level, levelNames.contains(level)))) {
            return;
        }
        boolean found = !read(levels, ListOptions.ALL.named(level)).isEmpty();
        String message = message(level, found);
        if (reported.equals(message)) {
            return;
        }
        ObjectMeta meta = ObjectMeta.of(schema);
        ObjectNode applied = schema.deepCopy().retain("kind", "apiVersion");
        applied.putObject("metadata")
                .put("name", meta.name())
                .put("resourceVersion", meta.resourceVersion());
        ObjectNode dangling = Condition.of(DANGLING, !found, found ? "Found" : "NotFound", message);
        Condition.set(applied.putObject("status"), dangling, clock.instant());
        try {
            schemas.apply(CONTEXT, NamespacedName.of(meta), "status", applied, CONSUMER);
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND, StatusReason.CONFLICT);
        }
    }

    private static String message(String level, boolean found) {
        return "This FlowSchema references the PriorityLevelConfiguration object named \"%s\" %s"
                .formatted(level, found ? "and it exists" : "but there is no such object");
    }

    private static void ensure(Resource resource, List<ObjectNode> standard) {
        Map<String, ObjectNode> stored = read(resource, ListOptions.ALL);
        for (ObjectNode wanted : standard) {
            NamespacedName name = NamespacedName.of(ObjectMeta.of(wanted));
            ObjectNode present = stored.get(name.name());
            if (present == null) {
                try {
                    resource.create(CONTEXT, "", wanted, PRODUCER);
                } catch (ApiException failure) {
                    failure.throwUnless(StatusReason.ALREADY_EXISTS);
                }
            } else if (!StandardFlows.updated(present, wanted).equals(present)) {
                resource.patch(
                        CONTEXT,
                        name,
                        "",
                        current -> StandardFlows.updated(current, wanted),
                        PRODUCER);
            }
        }
    }
}
