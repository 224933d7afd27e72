package io.leme.gateway.storage;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.ObjectMeta;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Something that objects refer to or have in common. The gateway's own controllers select by it,
/// as clients do by labels, so that they need no copy of the objects.
public record ObjectReference(String text) {
    /// Has an owner or is being deleted, and so may be work for the garbage collector.
    public static final ObjectReference COLLECTABLE = new ObjectReference("collectable");

    /// The only reference of a value that can't be read.
    public static final ObjectReference UNREADABLE = new ObjectReference("unreadable");

    public static ObjectReference owner(String uid) {
        return new ObjectReference("owner " + uid);
    }

    /// The claim to which a persistent volume is bound.
    public static ObjectReference claim(String namespace, String name) {
        return new ObjectReference("claim " + namespace + "/" + name);
    }

    /// The references of an object, each once.
    public static List<ObjectReference> of(ApiObject object) {
        return of(object, object.meta());
    }

    /// Like [#of(ApiObject)], but reuses metadata that the caller has parsed.
    public static List<ObjectReference> of(ApiObject object, ObjectMeta meta) {
        if (object.readError() != null) {
            return List.of(UNREADABLE);
        }
        Set<ObjectReference> found = new LinkedHashSet<>();
        for (JsonNode each : meta.metadata().path("ownerReferences")) {
            found.add(COLLECTABLE);
            found.add(owner(each.path("uid").asText("")));
        }
        if (meta.isTerminating()) {
            found.add(COLLECTABLE);
        }
        if (object.name().namespace().isEmpty()
                && object.view().path("kind").asText("").equals("PersistentVolume")) {
            JsonNode claim = object.view().at("/spec/claimRef");
            found.add(claim(claim.path("namespace").asText(""), claim.path("name").asText("")));
        }
        return List.copyOf(found);
    }
}
