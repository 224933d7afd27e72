package io.leme.gateway.controller;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectStores;
import io.leme.gateway.storage.ObjectUpdate;
import io.leme.gateway.storage.StoredType;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;

/// Fence keys, which abort pending writes before their quota charge is released. After the fence of
/// a namespace is written, an object that was charged earlier is either stored, and can be counted,
/// or has to be charged again.
///
/// Namespaces share a fixed number of keys, so that none ever has to be deleted.
public final class QuotaFences {
    /// Has to be the same in all gateways of a store.
    private static final int KEYS = 256;

    public static final GroupResource RESOURCE = new GroupResource("", "quotafences");

    private static final StoredType TYPE =
            new StoredType(
                    RESOURCE,
                    new GroupVersionKind("", "v1", "QuotaFence"),
                    "/registry/quotafences/",
                    (_, _) -> "");

    private final ObjectStore fences;

    public QuotaFences(ObjectStores stores) {
        this.fences = stores.open(TYPE);
    }

    public String key(String namespace) {
        return fences.key(name(namespace));
    }

    void write(String namespace) {
        NamespacedName name = name(namespace);
        fences.guaranteedUpdate(
                name,
                current ->
                        new ObjectUpdate.Decision.Write(
                                fence(name, current.map(ApiObject::resourceVersion).orElse(0L))));
    }

    /// @param previous makes the content new, because an unchanged object is not written
    private static ObjectNode fence(NamespacedName name, long previous) {
        return SystemObjectsBootstrap.object("v1", TYPE.kind().kind(), name.name())
                .put("previous", previous);
    }

    private static NamespacedName name(String namespace) {
        return new NamespacedName("", Integer.toString(Math.floorMod(namespace.hashCode(), KEYS)));
    }
}
