package io.leme.gateway.registry.computed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.TableColumn;
import io.leme.machinery.meta.GroupVersion;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// `componentstatuses`: the health of the store. The scheduler and the controller manager, which
/// kube-apiserver lists too, are left out: they report their health on their own ports.
public final class ComponentStatuses {
    private ComponentStatuses() {}

    /// @param storeFault error of the store; empty when it is healthy
    public static Resource resource(Supplier<Optional<String>> storeFault, LongSupplier nanoTime) {
        return new ComputedResource(
                new ResourceDefinitionBuilder(
                                new GroupVersion("", "v1"), "componentstatuses", "ComponentStatus")
                        .clusterScoped()
                        .verbs("get", "list")
                        .shortNames("cs")
                        .deprecated("v1 ComponentStatus is deprecated in v1.19+")
                        .columns(
                                TableColumn.NAME,
                                TableColumn.text(
                                        "Status",
                                        "Health of the component.",
                                        each ->
                                                condition(each, "status").equals("True")
                                                        ? "Healthy"
                                                        : "Unhealthy"),
                                TableColumn.text(
                                        "Message",
                                        "Result of the check.",
                                        each -> condition(each, "message")),
                                TableColumn.text(
                                        "Error",
                                        "Error of the check.",
                                        each -> condition(each, "error")))
                        .build(),
                () -> List.of(store(storeFault.get())),
                nanoTime);
    }

    private static String condition(ObjectNode component, String field) {
        JsonNode condition = component.path("conditions").path(0);
        return condition.path(field).asText("");
    }

    private static ObjectNode store(Optional<String> fault) {
        ObjectNode component = JsonNodeFactory.instance.objectNode();
        component.put("kind", "ComponentStatus").put("apiVersion", "v1");
        component.putObject("metadata").put("name", "etcd-0");
        ObjectNode condition = component.putArray("conditions").addObject();
        condition.put("type", "Healthy").put("status", fault.isEmpty() ? "True" : "False");
        condition.put("message", fault.isEmpty() ? "ok" : "");
        fault.ifPresent(text -> condition.put("error", text));
        return component;
    }
}
