package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.SelectableField;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.text.SettledParts;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The schemas and open watches of a definition, which are kept until its `spec` changes.
///
/// Threads: the one that builds the catalogs; watches come and go on any.
final class DefinitionGeneration {
    /// Lets the last changes reach the watches, as in kube-apiserver.
    private static final Duration DRAIN = Duration.ofSeconds(1);

    private final JsonNode spec;
    private final long definitionRevision;
    private final long firstRevision;
    private final Map<String, VersionSchema> schemas = new HashMap<>();
    private final Map<CustomResourceCodec.Route, ConvertedSelection> readers = new HashMap<>();
    private final Set<ObjectWatch> watches = ConcurrentHashMap.newKeySet();
    private volatile long lastRevision = Long.MAX_VALUE;
    private volatile boolean over;

    /// @param firstRevision of the objects' store when it replaced another generation; else 0
    DefinitionGeneration(ApiObject definition, long firstRevision, SettledParts settled) {
        ObjectNode tree = definition.tree();
        this.spec = tree.path("spec");
        this.definitionRevision = definition.resourceVersion();
        this.firstRevision = firstRevision;
        for (var each : CustomResourceDefinitionVersion.stored(tree).all()) {
            schemas.put(each.kind().apiVersion(), new VersionSchema(each, settled));
        }
    }

    /// False also if the store has gone back in time.
    boolean isOf(ApiObject definition) {
        return definition.resourceVersion() == definitionRevision
                || (definition.resourceVersion() > definitionRevision
                        && spec.equals(definition.tree().path("spec")));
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
                                        new CustomResourceCodec(schemas, route), fields)));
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
