package io.leme.gateway.registry.generic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceStrategy;
import io.leme.gateway.registry.VersionConversion;
import io.leme.gateway.storage.ObjectStore;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.fields.ManagedFields;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.FieldErrors;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The strategy, store and version of one kind, with the steps that its operations share.
///
/// @param definition of the served version
/// @param strategy rules of the kind, in the stored version
/// @param conversion between the served and the stored version
/// @param store objects in the stored version
/// @param ownership tracks `managedFields` of objects in the served version
/// @param dependencies dependencies that all kinds share
record ResourceContext(
        ResourceDefinition definition,
        ResourceStrategy strategy,
        VersionConversion conversion,
        ObjectStore store,
        ManagedFieldsTracker ownership,
        ResourceDependencies dependencies) {
    private static final String STATUS = "status";
    private static final String MANAGED_FIELDS = "managedFields";

    /// The field manager of writes that name none: those of the gateway itself. Tools know the
    /// server by this name.
    private static final String DEFAULT_FIELD_MANAGER = "kube-apiserver";

    /// For objects that are served in the version of their strategy.
    static ResourceContext of(
            ResourceStrategy strategy,
            ObjectStore store,
            ManagedFieldsTracker ownership,
            ResourceDependencies dependencies) {
        ResourceDefinition own = strategy.definition();
        return new ResourceContext(
                own, strategy, VersionConversion.NONE, store, ownership, dependencies);
    }

    /// The same objects for writes through a subresource of another kind, such as `scale`, whose
    /// `managedFields` follow the schema of that kind.
    ResourceContext withKind(GroupVersionKind kind) {
        return new ResourceContext(
                definition,
                strategy,
                VersionConversion.NONE,
                store,
                new ManagedFieldsTracker(dependencies.schemas(), kind),
                dependencies);
    }

    /// See [ObjectStore#at].
    ResourceContext at(long revision, Runnable onUnreadable) {
        return new ResourceContext(
                definition,
                strategy,
                conversion,
                store.at(revision, onUnreadable),
                ownership,
                dependencies);
    }

    GroupResource groupResource() {
        return definition.resource().groupResource();
    }

    ApiException notFound(NamespacedName name) {
        return ApiErrors.notFound(groupResource(), name.name());
    }

    /// @throws ApiException Invalid when any rule is broken
    void requireValid(ObjectNode object, @Nullable ObjectNode current) {
        ObjectMeta meta = ObjectMeta.of(object);
        List<FieldError> errors = FieldErrors.collect(found -> validate(object, current, found));
        if (!errors.isEmpty()) {
            // Kubernetes names the kind as it is stored.
            throw ApiErrors.invalid(strategy.definition().kind().groupKind(), meta.name(), errors);
        }
    }

    private void validate(
            ObjectNode object, @Nullable ObjectNode current, List<FieldError> errors) {
        ObjectMeta meta = ObjectMeta.of(object);
        List<FieldError> ofMetadata = ObjectMetaValidation.validate(meta, strategy);
        if (current != null) {
            // A name can't change, and may come from a release with other rules.
            ofMetadata.removeIf(error -> error.field().equals("metadata.name"));
        }
        errors.addAll(ofMetadata);
        ObjectMetaValidation.checkNewOwners(meta, current, errors);
        ObjectMetaValidation.checkFinalizerDomains(
                definition.kind().group(), meta, current, errors);
        if (current == null) {
            errors.addAll(strategy.validate(object));
        } else {
            errors.addAll(ObjectMetaValidation.validateUpdate(meta, ObjectMeta.of(current)));
            errors.addAll(validateReplacement(object, current));
        }
    }

    /// A stored object may lack defaults that were introduced later. Getting them is no change of
    /// an immutable field.
    private List<FieldError> validateReplacement(ObjectNode object, ObjectNode current) {
        List<FieldError> errors = strategy.validateReplacement(object, current);
        if (errors.isEmpty() || strategy.isDefaultedOnRead()) {
            return errors;
        }
        ObjectNode defaulted = current.deepCopy();
        strategy.defaults(defaulted);
        return strategy.validateReplacement(object, defaulted);
    }

    /// Runs validating admission, then reserves what is scarce, such as quota or an address.
    ///
    /// @return the guards of the write, which hold as long as the reservations do
    List<WriteGuard> admit(
            AdmissionRequest request, ObjectNode object, @Nullable ObjectNode current) {
        dependencies.admission().validate(request);
        List<WriteGuard> guards = new ArrayList<>(dependencies.admission().reserve(request));
        try {
            guards.addAll(strategy.allocator().reserve(object, current, request.dryRun()));
            return guards;
        } catch (ApiException failure) {
            dependencies.admission().writeAbandoned(request);
            throw failure;
        }
    }

    /// Updates the `managedFields` of an object in the stored version.
    ///
    /// @param live state before the write, null for a new object
    void track(
            @Nullable ObjectNode live,
            ObjectNode object,
            WriteOptions options,
            String subresource) {
        if (conversion.equals(VersionConversion.NONE)) {
            ownership.track(live, object, writer(options, subresource, object));
            return;
        }
        ObjectNode served = conversion.treeToServed(object.deepCopy());
        ownership.track(
                live == null ? null : conversion.treeToServed(live.deepCopy()),
                served,
                writer(options, subresource, served));
        ObjectNode metadata = ObjectMeta.of(object).writable();
        metadata.remove(MANAGED_FIELDS);
        metadata.setAll(ObjectMeta.of(served).writable().retain(MANAGED_FIELDS));
    }

    /// The field manager of a write, with the fields that a write through this subresource can't
    /// change.
    ManagedFields.Writer writer(WriteOptions options, String subresource, ObjectNode object) {
        boolean hasStatus = definition.subresource(STATUS).isPresent();
        boolean ofStatus = subresource.equals(STATUS) || subresource.equals("approval");
        List<String> ignored = new ArrayList<>();
        if (hasStatus && ofStatus) {
            object.fieldNames().forEachRemaining(ignored::add);
            ignored.removeAll(List.of("metadata", STATUS));
        } else if (hasStatus) {
            ignored.add(STATUS);
        }
        String manager =
                options.fieldManager().isEmpty() ? DEFAULT_FIELD_MANAGER : options.fieldManager();
        String now = KubernetesTime.seconds(dependencies.clock().instant());
        return new ManagedFields.Writer(
                manager, subresource, now, ignored, strategy.ownableFields(subresource));
    }

    ApiObject served(ApiObject stored) {
        return conversion.toServed(stored);
    }
}
