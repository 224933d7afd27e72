package io.leme.gateway.controller.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.apiclient.KubeObject;
import io.leme.gateway.codec.GoJson;
import io.leme.gateway.codec.JsonEquality;
import io.leme.gateway.codec.JsonText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// The field `data` of a revision: a strategic merge patch that replaces the pod template.
public final class RevisionData {
    private static final String DIRECTIVE = "$patch";
    private static final int FNV_OFFSET = 0x811c9dc5;
    private static final int FNV_PRIME = 0x01000193;

    /// What Kubernetes writes in a hash for the digits 0 to 9.
    private static final String DIGITS = "456789bcdf";

    private RevisionData() {}

    /// The pod template of a revision; not to be changed.
    public static JsonNode template(KubeObject revision) {
        if (!(revision.tree().at("/data/spec/template") instanceof ObjectNode stored)) {
            return MissingNode.getInstance();
        }
        ObjectNode template = stored.objectNode().setAll(stored);
        template.remove(DIRECTIVE);
        // Kubernetes before 1.34 writes this null.
        if (template.at("/metadata/creationTimestamp").isNull()) {
            ObjectNode metadata = template.get("metadata").deepCopy();
            template.set("metadata", metadata.without("creationTimestamp"));
        }
        return template;
    }

    static ObjectNode of(JsonNode template) {
        ObjectNode data = JsonNodeFactory.instance.objectNode();
        ObjectNode patch = data.putObject("spec").putObject("template").put(DIRECTIVE, "replace");
        template.properties().forEach(field -> patch.set(field.getKey(), field.getValue()));
        try {
            // Sorts the keys, which the gateway stores in the order in which they arrive.
            return JsonText.parseStored(GoJson.of(data));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    static boolean holds(KubeObject revision, JsonNode template) {
        return JsonEquality.same(template(revision), template);
    }

    /// The hash that Kubernetes puts into the name of a StatefulSet's revision: 32 bits of FNV-1
    /// over the data and the decimal collision count.
    static String hash(ObjectNode data, int collisionCount) {
        int hash = fnv1(FNV_OFFSET, GoJson.of(data));
        hash = fnv1(hash, Integer.toString(collisionCount).getBytes(StandardCharsets.US_ASCII));
        var text = new StringBuilder();
        Integer.toUnsignedString(hash)
                .chars()
                .forEach(digit -> text.append(DIGITS.charAt(digit - '0')));
        return text.toString();
    }

    private static int fnv1(int start, byte[] bytes) {
        int hash = start;
        for (byte each : bytes) {
            hash = (hash * FNV_PRIME) ^ Byte.toUnsignedInt(each);
        }
        return hash;
    }
}
