package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ConvertedObjects;
import io.leme.gateway.registry.VersionConversion;
import io.leme.gateway.storage.ObjectStore;
import io.leme.machinery.codec.ApiObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Converts between the stored objects of a custom kind and a served version, as in
/// apiextensions-apiserver.
///
/// A read prunes an object and gives it its defaults by the version in which it is stored. If that
/// is another one, it then converts it and prunes it again. A write converts and prunes.
///
/// Threads: any.
final class CustomResourceCodec implements VersionConversion {
    private final Map<String, VersionSchema> schemas;
    private final Route route;
    private final VersionSchema served;
    private final VersionSchema storage;
    private final UnaryOperator<ApiObject> decoder = this::decode;

    /// Whether a stored object in another version than the served one is to be expected.
    private volatile boolean mixed;

    /// No object up to this revision was written under a newer `spec` of the definition.
    private final AtomicLong confirmedRevision;

    /// The revision of the newest object for which [#doubts] has held.
    private final AtomicLong doubtedRevision = new AtomicLong();

    /// @param served an `apiVersion`
    /// @param storage likewise
    /// @param migrated whether the definition says that all objects are stored in the served
    ///   version
    /// @param skipsWebhook whether objects only get the served `apiVersion` although they need a
    ///   webhook. Its schema does not apply to them.
    record Route(
            String served,
            String storage,
            VersionConversion conversion,
            boolean migrated,
            boolean skipsWebhook) {}

    /// @param schemas by `apiVersion`
    /// @param revision of the definition
    CustomResourceCodec(Map<String, VersionSchema> schemas, Route route, long revision) {
        this.confirmedRevision = new AtomicLong(revision);
        this.schemas = schemas;
        this.route = route;
        this.served = Objects.requireNonNull(schemas.get(route.served));
        this.storage = Objects.requireNonNull(schemas.get(route.storage));
        this.mixed = !route.migrated;
    }

    /// For the history, which has the objects from before a migration too.
    CustomResourceCodec ofPast() {
        var past = new CustomResourceCodec(schemas, route, Long.MAX_VALUE);
        past.mixed = true;
        return past;
    }

    /// The steps before the conversion. Without a webhook, the later ones change no selectable
    /// field.
    UnaryOperator<ApiObject> decoder() {
        return decoder;
    }

    private ApiObject decode(ApiObject stored) {
        VersionSchema schema = schemaOf(stored);
        return schema == null || stored.readError() != null ? stored : stored.completed(schema);
    }

    /// Null if the definition no longer has the version.
    private @Nullable VersionSchema schemaOf(ApiObject stored) {
        VersionSchema schema =
                stored.isCompleteFor(storage) ? storage : schemas.get(stored.apiVersion());
        if (!mixed && !served.equals(schema)) {
            mixed = true;
        }
        return schema;
    }

    /// Whether an object suggests a newer definition: it was written after this one, and yet has
    /// fields or a version that this one lacks. Cheap once the object has been converted.
    boolean doubts(ApiObject stored) {
        if (stored.resourceVersion() <= confirmedRevision.get() || stored.readError() != null) {
            return false;
        }
        VersionSchema schema = schemaOf(stored);
        if (schema != null
                && (stored.isCompleteFor(schema) || !schema.pruning().complete(stored.copy()))) {
            return false;
        }
        doubtedRevision.accumulateAndGet(stored.resourceVersion(), Math::max);
        return true;
    }

    /// Confirms the definition in the store if an object has raised doubt about it.
    void resolveDoubts(ObjectStore store) {
        if (doubtedRevision.get() > confirmedRevision.get()) {
            long revision = store.currentRevision();
            store.confirmDefinition();
            confirmedRevision.accumulateAndGet(revision, Math::max);
        }
    }

    boolean needsWebhook(ApiObject stored) {
        return route.conversion.mayBlock() && !served.equals(schemaOf(stored));
    }

    /// Becomes true when an object turns up that a migration has missed.
    @Override
    public boolean mayBlock() {
        return mixed && route.conversion.mayBlock();
    }

    @Override
    public ApiObject toServed(ApiObject stored) {
        return served.equals(schemaOf(stored))
                ? stored.completed(served)
                : pruned(route.conversion.toServed(decode(stored)));
    }

    @Override
    public List<ApiObject> allToServed(List<ApiObject> stored) {
        // Only a webhook gains from getting many objects at once, at the price of more lists.
        List<ApiObject> all =
                mayBlock()
                        ? ConvertedObjects.of(
                                route.conversion.allToServed(ConvertedObjects.of(stored, decoder)),
                                this::pruned)
                        : ConvertedObjects.of(stored, this::toServed);
        stored.forEach(this::doubts);
        return all;
    }

    private ApiObject pruned(ApiObject converted) {
        return route.skipsWebhook || converted.isCompleteFor(served)
                ? converted
                : converted.completed(served.pruning());
    }

    @Override
    public ObjectNode toStored(ObjectNode object) {
        if (served.equals(storage)) {
            return object;
        }
        ObjectNode converted = route.conversion.toStored(object);
        storage.pruning().complete(converted);
        return converted;
    }
}
