package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/// A field that differs between two versions of an object.
///
/// @param before a missing node if the field was added
/// @param after a missing node if the field was removed
public record DifferingField(String path, JsonNode before, JsonNode after) {
    public ObjectNode toJson() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("path", path);
        if (!before.isMissingNode()) {
            json.set("before", before);
        }
        if (!after.isMissingNode()) {
            json.set("after", after);
        }
        return json;
    }
}
