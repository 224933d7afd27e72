package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.SelectableField;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.webhook.WebhookConnections;
import io.leme.machinery.apiclient.CompactTree;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.text.SettledParts;
import io.leme.machinery.meta.GroupVersionKind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The schemas and open watches of a definition, which are kept until its `spec` changes.
///
/// Threads: the one that builds the catalogs; watches come and go on any.
final class DefinitionGeneration {
    /// Lets the last changes reach the watches, as in kube-apiserver.
    private static final Duration DRAIN = Duration.ofSeconds(1);

    private final String uid;
    private final JsonNode spec;
    private final long definitionRevision;
    private long firstRevision;
    private final Map<String, VersionSchema> schemas = new HashMap<>();
    private final Map<GroupVersionKind, ObjectSchema> structures = new HashMap<>();
    private final Map<GroupVersionKind, CustomResourceStrategy> strategies = new HashMap<>();
    private @Nullable ConversionWebhookClient webhook;
    private final Map<CustomResourceCodec.Route, ConvertedSelection> readers = new HashMap<>();
    private final Set<ObjectWatch> watches = ConcurrentHashMap.newKeySet();
    private volatile long lastRevision = Long.MAX_VALUE;
    private volatile boolean over;

    /// @param metadata the schema of `metadata`
    DefinitionGeneration(ApiObject definition, ResourceDependencies parts, ObjectSchema metadata) {
        this.uid = definition.meta().uid();
        this.spec = new CompactTree.Interner().copy(definition.tree().path("spec"));
        this.definitionRevision = definition.resourceVersion();
        SettledParts settled = parts.schemas().settled();
        for (var each : CustomResourceDefinitionVersion.stored(shared(definition.tree())).all()) {
            schemas.put(each.kind().apiVersion(), new VersionSchema(each, settled));
            structures.put(each.kind(), each.schema(metadata));
            strategies.put(
                    each.kind(), new CustomResourceStrategy(each, settled, parts.nanoTime()));
        }
    }

    JsonNode spec() {
        return spec;
    }

    /// By `apiVersion`.
    Map<String, VersionSchema> schemas() {
        return schemas;
    }

    /// Sets [#firstRevision], before any object is served.
    void beginAt(long revision) {
        firstRevision = revision;
    }

    String uid() {
        return uid;
    }

    /// False also if the store has gone back in time.
    boolean isOf(ApiObject definition) {
        return uid.equals(definition.meta().uid())
                && definition.resourceVersion() >= definitionRevision
                && spec.equals(definition.tree().path("spec"));
    }

    /// Returns the schemas of all versions, served or not.
    Map<GroupVersionKind, ObjectSchema> structures() {
        return structures;
    }

    CustomResourceStrategy strategy(CustomResourceDefinitionVersion version) {
        return Objects.requireNonNull(strategies.get(version.kind()));
    }

    /// Returns the client of the conversion webhook, which all versions share.
    ///
    /// @param stored the kind in the storage version
    ConversionWebhookClient webhook(
            GroupVersionKind stored, WebhookConnections connections, RandomGenerator random) {
        if (webhook == null) {
            webhook =
                    new ConversionWebhookClient(
                            stored.apiVersion() + ", Kind=" + stored.kind(),
                            connections,
                            spec.at("/conversion/webhook"),
                            random);
        }
        return webhook;
    }

    /// A definition of this generation that shares its `spec`, so that the schemas are in memory
    /// once.
    ObjectNode shared(ObjectNode definition) {
        return definition.objectNode().<ObjectNode>setAll(definition).set("spec", spec);
    }

    /// The stored objects in a served version.
    ObjectStore serve(
            ObjectStore stored, CustomResourceCodec.Route route, List<SelectableField> fields) {
        return new CustomObjectStore(
                stored,
                this,
                readers.computeIfAbsent(
                        route,
                        _ ->
                                new ConvertedSelection(
                                        new CustomResourceCodec(schemas, route, definitionRevision),
                                        fields)));
    }

    /// Objects that were read before this revision were served with another schema.
    long firstRevision() {
        return firstRevision;
    }

    long lastRevision() {
        return lastRevision;
    }

    boolean isOver() {
        return over;
    }

    /// Ends the watches after the changes up to a revision.
    void endAt(long revision) {
        lastRevision = Math.min(lastRevision, revision);
        over = true;
        watches.forEach(each -> each.drain(DRAIN));
    }

    void add(ObjectWatch watch) {
        watches.add(watch);
        if (over) {
            watch.drain(DRAIN);
        }
    }

    void remove(ObjectWatch watch) {
        watches.remove(watch);
    }
}
