package io.leme.gateway.authn;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Objects in memory that tokens depend on.
final class KnownObjects implements TokenObjects {
    private final Map<String, ObjectNode> objects = new HashMap<>();

    @Override
    public Optional<ObjectNode> find(String resource, NamespacedName name) {
        return Optional.ofNullable(objects.get(key(resource, name)));
    }

    @Override
    public void label(ObjectMeta secret, String key, String value) {
        objects.get(key("secrets", NamespacedName.of(secret)))
                .withObject("/metadata/labels")
                .put(key, value);
    }

    KnownObjects add(String resource, NamespacedName name, String uid) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.putObject("metadata")
                .put("namespace", name.namespace())
                .put("name", name.name())
                .put("uid", uid);
        objects.put(key(resource, name), object);
        return this;
    }

    KnownObjects addSecret(NamespacedName name, String type, Map<String, String> data) {
        add("secrets", name, "s1");
        ObjectNode secret = objects.get(key("secrets", name)).put("type", type);
        ObjectNode encoded = secret.putObject("data");
        data.forEach((key, value) ->
                encoded.put(
                        key,
                        Base64.getEncoder()
                                .encodeToString(value.getBytes(StandardCharsets.UTF_8))));
        return this;
    }

    void label(String resource, NamespacedName name, String label) {
        objects.get(key(resource, name)).withObject("/metadata/labels").put(label, "x");
    }

    void delete(String resource, NamespacedName name) {
        objects.remove(key(resource, name));
    }

    void deleteAt(String resource, NamespacedName name, Instant time) {
        objects.get(key(resource, name))
                .withObject("/metadata")
                .put("deletionTimestamp", KubernetesTime.seconds(time));
    }

    private static String key(String resource, NamespacedName name) {
        return resource + "/" + name.namespace() + "/" + name.name();
    }
}
