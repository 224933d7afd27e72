package io.leme.gateway.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.kv.KeyValue;
import io.leme.client.watch.WatchEvent;
import io.leme.gateway.history.RegistryKeys.ObjectKey;
import io.leme.gateway.history.diff.DiffLimits;
import io.leme.gateway.history.diff.Differences;
import io.leme.gateway.history.diff.Heartbeats;
import io.leme.gateway.history.diff.ObjectDiff;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.TreeCost;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.view.ApiEnum;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An object before and after a change, in the form in which it was stored.
///
/// @param before null if there was none, or it can't be read
/// @param after likewise
/// @param readable whether both values could be read
record ObjectVersions(
        ObjectKey key,
        Type type,
        @Nullable ObjectNode before,
        @Nullable ObjectNode after,
        boolean readable) {
    /// What has happened to the object.
    enum Type implements ApiEnum {
        ADDED,
        MODIFIED,
        DELETED
    }

    /// The versions of a change in the store.
    static Optional<ObjectVersions> of(HistorySources sources, ObjectKey key, WatchEvent event) {
        if (event.type() == WatchEvent.Type.DELETE) {
            return read(sources, key, Type.DELETED, event.previous(), null);
        }
        return read(
                sources,
                key,
                event.isCreate() ? Type.ADDED : Type.MODIFIED,
                event.previous(),
                event.kv());
    }

    /// Empty if nothing shows that the key is one of an object: its kind is gone, and its values
    /// can't be read.
    static Optional<ObjectVersions> read(
            HistorySources sources,
            ObjectKey key,
            Type type,
            @Nullable KeyValue then,
            @Nullable KeyValue now) {
        ObjectNode before = then == null ? null : object(sources, key, then);
        ObjectNode after = now == null ? null : object(sources, key, now);
        boolean readable =
                (type == Type.ADDED || before != null) && (type == Type.DELETED || after != null);
        return key.served() || before != null || after != null
                ? Optional.of(new ObjectVersions(key, type, before, after, readable))
                : Optional.empty();
    }

    private static @Nullable ObjectNode object(
            HistorySources sources, ObjectKey key, KeyValue value) {
        try {
            byte[] json =
                    sources.format().pastJson(key.resource(), key.key(), value.value().array());
            RequestMemory.requireWorkspace(
                    ChangeListReader.WORKSPACE_BYTES
                            + TreeCost.ofText(json.length)
                            + TreeCost.atMostOfJson(json));
            ObjectNode object = JsonText.parseStored(json);
            if (!object.path("metadata").isObject() || !(key.served() || isAt(key, object))) {
                return null;
            }
            ObjectMeta.of(object).set("resourceVersion", Long.toString(value.modRevision()));
            return object;
        } catch (ApiException notNow) {
            throw notNow;
        } catch (IOException | RuntimeException _) {
            // The conversion of an older version expects a valid object.
            return null;
        }
    }

    /// Another API server may keep its objects in the same store, under keys of another form.
    private static boolean isAt(ObjectKey key, ObjectNode object) {
        return GroupVersionKind.of(object).group().equals(key.resource().group())
                && NamespacedName.of(ObjectMeta.of(object)).equals(key.name());
    }

    /// The later of the versions that can be read.
    Optional<ObjectNode> latest() {
        return Optional.ofNullable(after == null ? before : after);
    }

    boolean isHeartbeat() {
        return after != null && Heartbeats.isHeartbeat(GroupVersionKind.of(after), before, after);
    }

    /// The manager whose entry in `managedFields` is new or has a new time, if there is exactly
    /// one. That is all that is known of the author of a change that was made in an etcd.
    Optional<String> fieldManager() {
        if (after == null || !readable) {
            return Optional.empty();
        }
        Set<List<String>> writes = writesOf(after);
        if (before != null) {
            writes.removeAll(writesOf(before));
        }
        return writes.size() == 1
                ? Optional.of(writes.iterator().next().getFirst())
                : Optional.empty();
    }

    private static Set<List<String>> writesOf(ObjectNode object) {
        return object.at("/metadata/managedFields")
                .valueStream()
                .map(entry ->
                        Stream.of("manager", "operation", "subresource", "time")
                                .map(field -> entry.path(field).asText())
                                .toList())
                .collect(Collectors.toCollection(HashSet::new));
    }

    /// Whether the two versions are different objects of the same name.
    boolean isReplaced() {
        return before != null
                && after != null
                && !ObjectMeta.of(before).uid().equals(ObjectMeta.of(after).uid());
    }

    Differences differences(HistorySources sources, DiffLimits limits) {
        return after == null
                ? Differences.NONE
                : new ObjectDiff(sources.schemas())
                        .between(GroupVersionKind.of(after), before, after, limits);
    }

    /// Sets the fields `type`, `object` and `unreadable`.
    void describe(HistorySources sources, ObjectNode json) {
        json.put("type", type.text());
        ObjectNode reference = json.putObject("object");
        latest().map(GroupVersionKind::of)
                .or(() -> served(sources).map(resource -> resource.definition().kind()))
                .ifPresent(kind ->
                        reference.put("apiVersion", kind.apiVersion()).put("kind", kind.kind()));
        JsonFields.putUnlessEmpty(reference, "group", key.resource().group());
        reference.put("resource", key.resource().resource());
        JsonFields.putUnlessEmpty(reference, "namespace", key.name().namespace());
        reference.put("name", key.name().name());
        latest().ifPresent(object ->
                JsonFields.putUnlessEmpty(reference, "uid", ObjectMeta.of(object).uid()));
        if (!readable) {
            json.put("unreadable", "a value can't be decrypted or decoded");
        }
    }

    /// The resource that serves the object, if possible in the version in which it was stored.
    Optional<Resource> served(HistorySources sources) {
        String stored = latest().map(object -> GroupVersionKind.of(object).version()).orElse("");
        return sources.catalog().get().all().stream()
                .filter(each -> each.definition().resource().groupResource().equals(key.resource()))
                .filter(each -> each.form().isPresent())
                .min(
                        Comparator.comparing(
                                each -> !each.definition().resource().version().equals(stored)));
    }
}
