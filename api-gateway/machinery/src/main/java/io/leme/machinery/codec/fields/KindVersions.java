package io.leme.machinery.codec.fields;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.schema.ObjectSchema;
import java.util.Optional;

/// The versions of one kind. Each field manager names its fields in the version that it wrote.
public interface KindVersions {
    /// Empty for a version that the kind does not have, or no longer has.
    Optional<ObjectSchema> schema(String apiVersion);

    /// Converts an object between two versions that have a schema.
    ///
    /// @param object not changed; returned if the versions are the same
    /// @throws io.leme.machinery.meta.status.ApiException if a conversion webhook fails
    ObjectNode convert(ObjectNode object, String from, String to);

    /// Whether an object or its entries may have been written by another schema than the present
    /// one: those of a custom kind that has several versions, or whose definition has changed.
    default boolean schemasVary() {
        return false;
    }

    /// Whether a change of the fields that a write ignores leaves the managers in another version
    /// than the writer's as they are.
    default boolean ignoresFieldsIn(String apiVersion, String subresource) {
        return true;
    }

    /// A kind with one version.
    record Single(ObjectSchema only, String version) implements KindVersions {
        @Override
        public Optional<ObjectSchema> schema(String apiVersion) {
            return apiVersion.equals(version) ? Optional.of(only) : Optional.empty();
        }

        @Override
        public ObjectNode convert(ObjectNode object, String from, String to) {
            return object;
        }
    }
}
