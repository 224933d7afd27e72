package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.ObjectMeta;
import java.util.List;
import java.util.Optional;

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

    @Override
    public long revision() {
        return 6;
    }

    @Override
    public Optional<List<String>> keys(ObjectMeta namespace, int limit) {
        JsonNode keys = present.path("keys");
        return keys.isTextual()
                ? Optional.empty()
                : Optional.of(keys.valueStream().limit(limit).map(JsonNode::asText).toList());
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
