package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.VersionConversion;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionKind;

/// The conversion strategy `None`: changes only the `apiVersion`.
///
/// Stored objects may have the name of an earlier storage version.
record NoneConversion(GroupVersion served, GroupVersion stored) implements VersionConversion {
    private static final String FIELD = "apiVersion";

    @Override
    public GroupVersionKind storedKind(GroupVersionKind own) {
        return stored.kind(own.kind());
    }

    @Override
    public ApiObject toServed(ApiObject object) {
        String version = served.toString();
        return object.apiVersion().equals(version) ? object : object.withApiVersion(version);
    }

    @Override
    public ObjectNode toStored(ObjectNode object) {
        return object.put(FIELD, stored.toString());
    }
}
