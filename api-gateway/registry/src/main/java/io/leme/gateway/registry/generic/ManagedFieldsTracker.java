package io.leme.gateway.registry.generic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.VersionConversion;
import io.leme.machinery.codec.fields.KindVersions;
import io.leme.machinery.codec.fields.ManagedFields;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Tracks the field managers of the objects that are written in one version of a kind.
///
/// @param schemas the schema of the kind is looked up at each write; without one nothing is tracked
/// @param kind in the version of the writers, and of the objects that are passed in
/// @param conversions between each version of the kind and the stored one, by apiVersion
/// @param withStatus the versions of a custom kind that have a store for their status
public record ManagedFieldsTracker(
        KindSchemas schemas,
        GroupVersionKind kind,
        Map<String, VersionConversion> conversions,
        boolean schemasVary,
        Set<String> withStatus)
        implements KindVersions {
    public ManagedFieldsTracker {
        conversions = Map.copyOf(conversions);
    }

    /// For a built-in kind.
    ManagedFieldsTracker(
            KindSchemas schemas,
            GroupVersionKind kind,
            Map<String, VersionConversion> conversions) {
        this(schemas, kind, conversions, false, Set.of());
    }

    /// For a kind with one version.
    ManagedFieldsTracker(KindSchemas schemas, GroupVersionKind kind) {
        this(schemas, kind, Map.of(kind.apiVersion(), VersionConversion.NONE));
    }

    /// Updates the `managedFields` of `object` after a create, an update or a patch.
    ///
    /// @param live state before the write, null for a new object
    void track(@Nullable ObjectNode live, ObjectNode object, ManagedFields.Writer writer) {
        owners().ifPresent(owners -> owners.track(live, object, writer));
    }

    /// The object with the configuration applied, see [ManagedFields#apply].
    ///
    /// @param live null when the object does not exist
    /// @throws io.leme.machinery.meta.status.ApiException UnsupportedMediaType for kinds without a
    ///   schema
    ObjectNode apply(
            @Nullable ObjectNode live,
            ObjectNode configuration,
            ManagedFields.Writer writer,
            boolean force) {
        return owners().orElseThrow(() -> ApiErrors.unsupportedMediaType(PatchType.mediaTypes()))
                .apply(live, configuration, writer, force);
    }

    /// Versions of another group don't count, as in Kubernetes: a write of an event drops the
    /// entries of the other group of events.
    @Override
    public Optional<ObjectSchema> schema(String apiVersion) {
        GroupVersion version = GroupVersion.parse(apiVersion);
        if (!version.group().equals(kind.group())) {
            return Optional.empty();
        }
        if (conversions.containsKey(apiVersion)) {
            return schemas.find(version.kind(kind.kind()));
        }
        // kube-apiserver may have served a beta version, whose managers keep their fields.
        return schemas.builtIn().find(version.kind(kind.kind())).flatMap(_ -> schemas.find(kind));
    }

    @Override
    public ObjectNode convert(ObjectNode object, String from, String to) {
        return from.equals(to)
                ? object
                : conversion(to).treeToServed(conversion(from).toStored(object.deepCopy()));
    }

    /// apiextensions-apiserver knows the ignored fields of other versions only for writes of the
    /// status.
    @Override
    public boolean ignoresFieldsIn(String apiVersion, String subresource) {
        return !schemasVary || (!subresource.isEmpty() && withStatus.contains(apiVersion));
    }

    /// The conversion between a version and the stored one.
    VersionConversion conversion(String apiVersion) {
        return conversions.getOrDefault(apiVersion, VersionConversion.NONE);
    }

    private Optional<ManagedFields> owners() {
        return schemas.find(kind)
                .map(schema ->
                        new ManagedFields(
                                schema,
                                kind.apiVersion(),
                                this,
                                schemas.settled(),
                                schemas.zeroFields()));
    }
}
