package io.leme.launcher.keys;

import static io.leme.client.kv.ByteSequence.utf8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.LemeClient;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.ResourceList;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.StatusReason;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Objects that have only the UID which is their value in the store.
final class StoredUids implements Resource {
    private final ResourceDefinition definition;
    private final Supplier<LemeClient> store;
    private final String prefix;
    private final BooleanSupplier unreachable;
    private volatile @Nullable ApiObject cached;

    StoredUids(
            String plural, Supplier<LemeClient> store, String prefix, BooleanSupplier unreachable) {
        this.store = store;
        this.prefix = prefix;
        this.unreachable = unreachable;
        definition =
                new ResourceDefinitionBuilder(new GroupVersion("", "v1"), plural, plural).build();
    }

    @Override
    public ResourceDefinition definition() {
        return definition;
    }

    /// From now on, a read that accepts any version gets the present one.
    void freezeCache(String name) {
        cached = get(new NamespacedName("", name), "");
    }

    @Override
    public ApiObject get(NamespacedName name, String resourceVersion) {
        ApiObject frozen = cached;
        if (frozen != null && resourceVersion.equals("0")) {
            return frozen;
        }
        if (unreachable.getAsBoolean()) {
            throw ApiErrors.of(StatusReason.SERVER_TIMEOUT, "could not be completed");
        }
        var kv =
                store.get()
                        .kv()
                        .get(utf8(prefix + "/namespaces/" + name.name()))
                        .first()
                        .orElseThrow(() ->
                                ApiErrors.notFound(
                                        definition.resource().groupResource(), name.name()));
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.putObject("metadata").put("name", name.name()).put("uid", kv.value().toUtf8());
        return ApiObject.own(object, kv.modRevision());
    }

    @Override
    public ResourceList list(String namespace, ListOptions options) {
        return new ResourceList(
                definition.kind().groupVersion(), "List", 0, "", OptionalLong.empty(), List.of());
    }
}
