package io.leme.gateway.aggregation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceList;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.status.StatusReason;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// The objects of an aggregated resource in one namespace, as far as the deletion of the namespace
/// needs them.
record RemoteCollection(RemoteClient client, ResourceDefinition definition, String namespace) {
    private static final int PAGE_SIZE = 500;
    private static final String BACKGROUND = "?propagationPolicy=Background";

    /// The first page.
    ResourceList list() {
        List<ApiObject> items = new ArrayList<>();
        for (JsonNode each : send("GET", "?limit=" + PAGE_SIZE).path("items")) {
            if (each instanceof ObjectNode object) {
                items.add(ApiObject.own(object, 0));
            }
        }
        return new ResourceList(
                definition.resource().groupVersion(),
                definition.listKind(),
                0,
                "",
                OptionalLong.empty(),
                items);
    }

    /// Deletes all objects, or those of the first page if the server deletes only one at a time.
    ///
    /// @return the first page as it was before
    ResourceList delete() {
        ResourceList before = list();
        if (definition.verbs().contains("deletecollection")) {
            send("DELETE", BACKGROUND);
        } else {
            before.items()
                    .forEach(each -> send("DELETE", segment(each.meta().name()) + BACKGROUND));
        }
        return before;
    }

    /// @return the response; empty if what was asked for does not exist
    private ObjectNode send(String method, String suffix) {
        String target =
                "/namespaces"
                        + segment(namespace)
                        + segment(definition.resource().resource())
                        + suffix;
        return client.call(
                method,
                target,
                RemoteClient.AGGREGATOR,
                answer ->
                        answer.status() == StatusReason.NOT_FOUND.code()
                                        || RemoteClient.body(answer).length == 0
                                ? JsonNodeFactory.instance.objectNode()
                                : JsonText.parseStored(answer.body()));
    }

    private static String segment(String name) {
        return "/" + HttpUrl.escaped(name, "-._*");
    }
}
