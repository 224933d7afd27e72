package io.leme.controllers.owner;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.codec.GoJson;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.meta.JsonFields;
import java.nio.charset.StandardCharsets;

/// The field `data` of a revision: a strategic merge patch that replaces the pod template.
public final class RevisionData {
    private static final String DIRECTIVE = "$patch";
    private static final int FNV_OFFSET = 0x811c9dc5;
    private static final int FNV_PRIME = 0x01000193;

    /// The characters that Kubernetes writes in a hash for the digits 0 to 9.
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

    static JsonNode of(JsonNode template) {
        ObjectNode data = JsonNodeFactory.instance.objectNode();
        ObjectNode patch = data.putObject("spec").putObject("template").put(DIRECTIVE, "replace");
        template.properties().forEach(field -> patch.set(field.getKey(), field.getValue()));
        // The gateway stores keys in the order in which they arrive.
        return JsonFields.sorted(data);
    }

    static boolean holds(KubeObject revision, JsonNode template) {
        return JsonEquality.same(template(revision), template);
    }

    /// The hash that Kubernetes puts into the name of a StatefulSet's revision: 32 bits of FNV-1
    /// over the data and the decimal collision count.
    static String hash(JsonNode data, int collisionCount) {
        int hash = fnv1(FNV_OFFSET, GoJson.of(data));
        hash = fnv1(hash, Integer.toString(collisionCount).getBytes(StandardCharsets.US_ASCII));
        return encode(hash);
    }

    /// Spells a hash as Kubernetes does in names.
    public static String encode(int hash) {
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
