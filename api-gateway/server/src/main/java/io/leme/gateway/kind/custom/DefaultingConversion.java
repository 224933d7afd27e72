package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ConvertedObjects;
import io.leme.gateway.registry.VersionConversion;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.machinery.codec.ApiObject;
import java.util.List;

/// Applies the defaults of a schema when objects are read, as in Kubernetes, because they may have
/// been stored before the schema had these defaults. The stored object stays as it is until its
/// next write.
final class DefaultingConversion implements VersionConversion {
    private final VersionConversion inner;
    private final ApiObject.Completion defaults;

    /// @param defaults of the served version
    DefaultingConversion(VersionConversion inner, SchemaDefaults defaults) {
        this.inner = inner;
        this.defaults = defaults::apply;
    }

    @Override
    public ApiObject toServed(ApiObject stored) {
        return inner.toServed(stored).completed(defaults);
    }

    @Override
    public List<ApiObject> allToServed(List<ApiObject> stored) {
        // Only a webhook gains from getting many objects at once, at the price of a second list.
        return inner.mayBlock()
                ? ConvertedObjects.of(inner.allToServed(stored), each -> each.completed(defaults))
                : ConvertedObjects.of(stored, this::toServed);
    }

    @Override
    public ObjectNode toStored(ObjectNode served) {
        return inner.toStored(served);
    }

    @Override
    public boolean mayBlock() {
        return inner.mayBlock();
    }

    @Override
    public ObjectWatch toServed(ObjectWatch stored) {
        return new ConvertedWatch(stored, this);
    }
}
