package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/// Has objects by their names. A name stands for an object, or for `gone`, `hidden` or `new`, which
/// has the uid `u2`. Any other name has an empty object. All other uids are `u1`.
record ListedReferents(JsonNode past, JsonNode present) implements Referents {
    @Override
    public Lookup now(Referent referent) {
        return lookup(present.path(referent.name()));
    }

    @Override
    public Lookup then(Referent referent) {
        return lookup(past.path(referent.name()));
    }

    private static Lookup lookup(JsonNode entry) {
        ObjectNode object = entry.isObject() ? entry.deepCopy() : DiffSamples.object("");
        object.withObjectProperty("metadata")
                .put("uid", entry.asText().equals("new") ? "u2" : "u1");
        return switch (entry.asText()) {
            case "gone" -> new Lookup.Absent();
            case "hidden" -> new Lookup.Unknown();
            default -> new Lookup.Found(object);
        };
    }
}
