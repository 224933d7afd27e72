package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.VersionConversion;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectUpdate;
import io.leme.gateway.storage.ObjectUpdate.Decision;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.UpdateOutcome;
import io.leme.gateway.storage.WatchQuery;
import io.leme.gateway.storage.WritePrecondition;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.WriteGuard;
import java.util.List;
import java.util.Optional;

/// A store whose objects are converted between the served and the storage version on each read and
/// write. [CustomObjectStore] adds selectors and watches.
class ConvertingStore implements ObjectStore {
    final ObjectStore delegate;
    private final VersionConversion conversion;

    ConvertingStore(ObjectStore delegate, VersionConversion conversion) {
        this.delegate = delegate;
        this.conversion = conversion;
    }

    @Override
    public Optional<ApiObject> get(NamespacedName name, ReadVersion version) {
        return delegate.get(name, version).map(conversion::toServed);
    }

    @Override
    public ObjectPage list(ListQuery query) {
        ObjectPage page = delegate.list(query);
        return new ObjectPage(
                page.resourceVersion(),
                conversion.allToServed(page.items()),
                page.continueToken(),
                page.remainingItemCount());
    }

    @Override
    public ApiObject create(NamespacedName name, ObjectNode object, List<WriteGuard> guards) {
        return conversion.toServed(delegate.create(name, conversion.toStored(object), guards));
    }

    @Override
    public ApiObject asIfStored(ObjectNode object, long revision) {
        return conversion.toServed(ApiObject.own(conversion.toStored(object), revision));
    }

    @Override
    public String key(NamespacedName name) {
        return delegate.key(name);
    }

    @Override
    public UpdateOutcome guaranteedUpdate(NamespacedName name, ObjectUpdate update) {
        UpdateOutcome outcome =
                delegate.guaranteedUpdate(
                        name,
                        current ->
                                switch (update.decide(current.map(conversion::toServed))) {
                                    case Decision.Write(ObjectNode object, var guards) ->
                                            new Decision.Write(conversion.toStored(object), guards);
                                    case Decision.Delete delete -> delete;
                                    case Decision.Keep keep -> keep;
                                });
        // The last state of a deleted object was never stored.
        return outcome.effect() == UpdateOutcome.Effect.DELETED
                ? outcome
                : new UpdateOutcome(outcome.effect(), conversion.toServed(outcome.object()));
    }

    @Override
    public void deleteUnreadable(NamespacedName name, boolean dryRun) {
        delegate.deleteUnreadable(name, dryRun);
    }

    @Override
    public ObjectStore withPrecondition(WritePrecondition precondition) {
        return new ConvertingStore(delegate.withPrecondition(precondition), conversion);
    }

    @Override
    public void confirmDefinition() {
        delegate.confirmDefinition();
    }

    @Override
    public ObjectStore at(long revision, Runnable onUnreadable) {
        return new ConvertingStore(delegate.at(revision, onUnreadable), conversion);
    }

    @Override
    public ObjectWatch watch(WatchQuery query) {
        return conversion.toServed(delegate.watch(query));
    }

    @Override
    public ObjectStore unconverted() {
        return delegate.unconverted();
    }

    @Override
    public boolean supportsProgress() {
        return delegate.supportsProgress();
    }

    @Override
    public long currentRevision() {
        return delegate.currentRevision();
    }
}
