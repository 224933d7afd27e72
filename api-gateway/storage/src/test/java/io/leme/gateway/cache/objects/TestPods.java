package io.leme.gateway.cache.objects;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.StoredType;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;

/// Pods whose long texts follow from seeds, so that a test decides which of them are alike.
final class TestPods {
    static final int SPEC_BYTES = 8000;
    static final StoredType TYPE = type("", "pods");

    private TestPods() {}

    static StoredType type(String group, String resource) {
        return new StoredType(
                        new GroupResource(group, resource),
                        new GroupVersionKind("", "v1", "Pod"),
                        "/registry/pods/",
                        (object, field) -> object.at("/" + field.replace('.', '/')).asText(""))
                .withFieldLabels(() -> List.of("spec.nodeName", "status.phase"));
    }

    /// @param owner also the label `app`, and the seed of the spec
    static ObjectNode pod(NamespacedName name, int owner, String node) {
        ObjectNode pod = JsonNodeFactory.instance.objectNode();
        ObjectNode metadata = pod.put("kind", "Pod").put("apiVersion", "v1").putObject("metadata");
        metadata.put("name", name.name()).put("namespace", name.namespace());
        metadata.put("uid", noise(name.hashCode(), 32)).putObject("labels").put("app", "a" + owner);
        metadata.putArray("ownerReferences").addObject().put("uid", "owner-" + owner);
        pod.putObject("spec").put("text", noise(owner, SPEC_BYTES)).put("nodeName", node);
        pod.putObject("status").put("phase", "Pending");
        return pod;
    }

    static String noise(int seed, int length) {
        byte[] bytes = new byte[length / 2];
        new Random(seed).nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
