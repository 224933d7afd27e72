package io.leme.controllers.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.owner.RevisionData;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.meta.ObjectMeta;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;

/// Makes a ReplicaSet from the pod template of a Deployment, and recognizes one.
final class RevisionTemplates {
    private static final String HASH_LABEL = "pod-template-hash";
    private static final int MAX_NAME_LENGTH = 253;

    private RevisionTemplates() {}

    /// Whether the pod templates of two objects are equal but for the hash label.
    static boolean same(KubeObject left, KubeObject right) {
        JsonNode one = left.spec().path("template");
        JsonNode other = right.spec().path("template");
        return JsonEquality.same(one.path("spec"), other.path("spec"))
                && JsonEquality.same(metadataWithoutHash(one), metadataWithoutHash(other));
    }

    /// A ReplicaSet without annotations and size.
    static ObjectNode newReplicaSet(KubeObject deployment) {
        String hash = hash(deployment);
        String name = deployment.name();
        String prefix =
                name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH - 1 - hash.length()));
        ObjectNode set = ApiKind.REPLICA_SET.newObject(deployment.namespace(), prefix + "-" + hash);
        ObjectNode spec = set.putObject("spec");
        spec.set("selector", deployment.spec().path("selector").deepCopy());
        spec.set("template", deployment.spec().path("template").deepCopy());
        spec.withObject("/selector/matchLabels").put(HASH_LABEL, hash);
        ObjectNode labels = spec.withObject("/template/metadata/labels").put(HASH_LABEL, hash);
        ObjectMeta.of(set).writable().set("labels", labels.deepCopy());
        return deployment.reference().control(set);
    }

    private static String hash(KubeObject deployment) {
        String input =
                JsonEquality.key(deployment.spec().path("template"))
                        + deployment.status().path("collisionCount").asInt();
        var checksum = new CRC32();
        checksum.update(input.getBytes(StandardCharsets.UTF_8));
        return RevisionData.encode((int) checksum.getValue());
    }

    private static ObjectNode metadataWithoutHash(JsonNode template) {
        ObjectNode metadata =
                template.path("metadata") instanceof ObjectNode present
                        ? present.deepCopy()
                        : JsonNodeFactory.instance.objectNode();
        metadata.withObjectProperty("labels").remove(HASH_LABEL);
        return metadata;
    }
}
