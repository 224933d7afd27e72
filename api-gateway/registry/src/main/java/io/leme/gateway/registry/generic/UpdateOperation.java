package io.leme.gateway.registry.generic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.SubresourceView;
import io.leme.gateway.storage.ObjectUpdate;
import io.leme.gateway.storage.ObjectUpdate.Decision;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.UpdateOutcome;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.text.TextTree;
import io.leme.machinery.meta.GroupKind;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.FieldError;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Updates, patches and applies, which differ only in how they compute the desired state.
final class UpdateOperation {
    private static final String DELETION = "deletionTimestamp";
    private static final String GRACE_PERIOD = "deletionGracePeriodSeconds";
    private static final List<String> RESTORED =
            List.of("creationTimestamp", DELETION, GRACE_PERIOD, "generation", "selfLink");

    /// As in Kubernetes, a pod keeps its generation when it gets its node.
    private static final String BINDING = "binding";

    private final ResourceContext resource;
    private final CreateOperation creation;
    private final TextTree.Series texts = new TextTree.Series();

    UpdateOperation(ResourceContext resource, CreateOperation creation) {
        this.resource = resource;
        this.creation = creation;
    }

    /// Computes the desired state from the current one; runs again when the current state has
    /// changed in the meantime.
    @FunctionalInterface
    interface DesiredState {
        /// @param served current state in the served version, shared; empty when the object does
        ///   not exist
        /// @return a tree in the served version, owned by the caller from now on
        ObjectNode from(Optional<ApiObject> served);
    }

    /// The kind of an update, which decides whether it may create the object and whether
    /// `managedFields` are still to be updated.
    enum Mode {
        /// PUT: creates an absent object if its kind allows that.
        REPLACE,
        /// PATCH: the object has to exist.
        PATCH,
        /// Server-side apply: creates an absent object, and has already updated `managedFields`.
        APPLY,
        /// A write through a subresource of another kind, such as `scale` or `binding`. Its uid is
        /// a precondition, and it has already updated `managedFields`.
        SUBRESOURCE
    }

    /// The parameters of one update.
    ///
    /// @param mode the kind of update
    record UpdateRequest(
            RequestContext context,
            NamespacedName name,
            String subresource,
            DesiredState desired,
            Mode mode,
            WriteOptions options) {}

    Resource.Written update(UpdateRequest request) {
        ObjectUpdate update = current -> decide(request, current);
        UpdateOutcome outcome =
                request.options().dryRun()
                        ? dryRun(request.name(), update)
                        : write(request, update);
        return new Resource.Written(
                resource.served(outcome.object()),
                outcome.effect() == UpdateOutcome.Effect.CREATED);
    }

    void rewrite(NamespacedName name) {
        var _ = resource.store().guaranteedUpdate(name, _ -> new Decision.Keep(true));
    }

    private Optional<ApiObject> withTextTree(Optional<ApiObject> current) {
        return current.map(object -> object.withTextTree(texts));
    }

    /// Updates the object, and releases the reservations that it no longer needs.
    private UpdateOutcome write(UpdateRequest request, ObjectUpdate update) {
        var reservations = new UpdateReservations(resource.strategy().allocator(), update);
        try {
            UpdateOutcome outcome =
                    resource.store()
                            .guaranteedUpdate(
                                    request.name(),
                                    current -> reservations.decide(withTextTree(current)));
            reservations.releaseAfter(outcome);
            return outcome;
        } catch (ApiException failure) {
            reservations.releaseAfter(failure);
            throw failure;
        }
    }

    private Decision decide(UpdateRequest request, Optional<ApiObject> current) {
        boolean creates = current.isEmpty();
        if (creates && !mayCreate(request)) {
            throw resource.notFound(request.name());
        }

        ObjectNode served = request.desired().from(current.map(resource::served));
        requireMatchingUrl(request.name(), ObjectMeta.of(served));
        if (creates) {
            return createOnUpdate(request, served);
        }
        return updateExisting(request, resource.conversion().toStored(served), current.get());
    }

    private boolean mayCreate(UpdateRequest request) {
        return request.subresource().isEmpty()
                && switch (request.mode()) {
                    case REPLACE -> resource.strategy().allowsCreateOnUpdate();
                    case PATCH, SUBRESOURCE -> false;
                    case APPLY -> true;
                };
    }

    private Decision createOnUpdate(UpdateRequest request, ObjectNode served) {
        ObjectMeta meta = ObjectMeta.of(served);
        if (!meta.uid().isEmpty()) {
            throw request.mode() == Mode.APPLY
                    ? ApiErrors.conflict(
                            resource.groupResource(),
                            request.name().name(),
                            ("uid mismatch: the provided object specified uid %s, and no existing"
                                            + " object was found")
                                    .formatted(meta.uid()))
                    : uidMismatch(request.name(), meta.uid(), "");
        }
        meta.set("resourceVersion", "");
        return creation.prepareForUpsert(
                request.context(),
                resource.conversion().toStored(served),
                request.options(),
                request.mode() == Mode.APPLY);
    }

    private Decision updateExisting(UpdateRequest request, ObjectNode object, ApiObject stored) {
        requireCurrent(request, ObjectMeta.of(object), stored);
        if (request.subresource().isEmpty()) {
            requireSameDeletion(object, stored.tree());
        }
        restore(object, stored.tree());
        ObjectMetaValidation.deduplicateOwners(object, request.context());
        // Kubernetes gives no defaults to an apply that changes nothing. That shows in a custom
        // object that was stored in another version.
        if (request.mode() != Mode.APPLY
                || !resource.strategy().isDefaultedOnRead()
                || !FieldManagerTimes.haveSameContent(object, stored.tree())) {
            resource.strategy().defaults(object);
        }
        ApiObject current = baseline(object, stored);
        if (request.mode() == Mode.REPLACE || request.mode() == Mode.PATCH) {
            resource.track(current.tree(), object, request.options(), request.subresource());
        }
        mutate(request, object, current);
        resource.strategy().prepareForUpdate(object, current.tree(), request.subresource());
        if (!request.subresource().equals(BINDING)) {
            incrementGeneration(object, current.tree());
        }
        if (request.mode() == Mode.APPLY) {
            FieldManagerTimes.restoreIfSame(object, current.tree());
        }
        resource.requireValid(object, current.tree());
        List<WriteGuard> guards =
                resource.admit(admission(request, object, current), object, current.tree());
        return isFinished(object)
                ? new Decision.Delete(object)
                : new Decision.Write(object, guards);
    }

    /// The state that an update is compared with. An object of an earlier release may lack
    /// defaults, and getting them must not count as a new generation.
    private ApiObject baseline(ObjectNode object, ApiObject stored) {
        if (!resource.strategy().countsGenerations()
                || resource.strategy().isDefaultedOnRead()
                || content(object).equals(content(stored.tree()))) {
            return stored;
        }
        ObjectNode defaulted = stored.tree().deepCopy();
        resource.strategy().defaults(defaulted);
        return ApiObject.own(defaulted, stored.resourceVersion());
    }

    /// Whether a terminating object has neither finalizers nor a grace period left.
    private boolean isFinished(ObjectNode object) {
        ObjectMeta meta = ObjectMeta.of(object);
        boolean hasTime = meta.metadata().path("deletionGracePeriodSeconds").asLong(0) > 0;
        return meta.isTerminating() && !hasTime && !resource.strategy().waitsForFinalizers(object);
    }

    /// Checks that namespace and name of an object match the URL, whether or not it exists.
    ///
    /// @throws ApiException BadRequest
    void requireMatchingUrl(NamespacedName name, ObjectMeta meta) {
        creation.placeInNamespace(meta, name.namespace());
        CreateOperation.requireName(meta, name.name());
    }

    /// The resourceVersion of the body is a precondition, and so is its uid, except in a patch,
    /// where the uid is an immutable field.
    private void requireCurrent(UpdateRequest request, ObjectMeta meta, ApiObject current) {
        NamespacedName name = request.name();
        String uid = meta.uid();
        boolean patches = request.mode() == Mode.PATCH || request.mode() == Mode.APPLY;
        if (!patches && !uid.isEmpty() && !uid.equals(current.meta().uid())) {
            throw uidMismatch(name, uid, current.meta().uid());
        }
        requireVersion(name, meta, current);
    }

    private void requireVersion(NamespacedName name, ObjectMeta meta, ApiObject current) {
        String version = meta.resourceVersion();
        boolean unconditional = version.isEmpty() || version.equals("0");
        if (unconditional && !resource.strategy().allowsUnconditionalUpdate()) {
            throw ApiErrors.invalid(
                    new GroupKind(
                            resource.groupResource().group(), resource.groupResource().resource()),
                    name.name(),
                    List.of(
                            FieldError.invalid(
                                    "metadata.resourceVersion",
                                    0,
                                    "must be specified for an update")));
        }
        if (!unconditional && !version.equals(Long.toString(current.resourceVersion()))) {
            throw ApiErrors.modified(resource.groupResource(), name.name());
        }
    }

    /// The uid is that of another object than the stored one. The text is that of kube-apiserver's
    /// storage layer.
    private ApiException uidMismatch(NamespacedName name, String uid, String present) {
        return ApiErrors.conflict(
                resource.groupResource(),
                name.name(),
                ("StorageError: invalid object, Code: 4, Key: %s%s, ResourceVersion: 0,"
                                + " AdditionalErrorMsg: Precondition failed: UID in precondition:"
                                + " %s, UID in object meta: %s")
                        .formatted(resource.strategy().keyPrefix(), name.path(), uid, present));
    }

    /// Restores the fields that only the server may change.
    private static void restore(ObjectNode object, ObjectNode current) {
        ObjectNode metadata = ObjectMeta.of(object).writable();
        JsonNode before = current.path("metadata");
        for (String field : RESTORED) {
            if (before.has(field)) {
                metadata.set(field, before.get(field));
            } else {
                metadata.remove(field);
            }
        }
        if (metadata.path("uid").asText("").isEmpty()) {
            metadata.set("uid", before.path("uid"));
        }
    }

    private void incrementGeneration(ObjectNode object, ObjectNode current) {
        if (resource.strategy().countsGenerations() && !content(object).equals(content(current))) {
            ObjectMeta.of(object).setGeneration(ObjectMeta.of(current).generation() + 1);
        }
    }

    /// The fields whose changes the generation counts.
    private ObjectNode content(ObjectNode object) {
        return object.objectNode()
                .<ObjectNode>setAll(object)
                .remove(resource.strategy().fieldsOutsideGeneration());
    }

    /// Runs mutating admission, which may change no more than the client. Name and uid are left to
    /// validation, as in kube-apiserver.
    private void mutate(UpdateRequest request, ObjectNode object, ApiObject current) {
        AdmissionRequest admitted = admission(request, object, current);
        ObjectNode shown = Objects.requireNonNull(admitted.object());
        String version = ObjectMeta.of(shown).resourceVersion();
        creation.mutate(request.context(), admitted);
        if (!ObjectMeta.of(shown).resourceVersion().equals(version)) {
            requireVersion(request.name(), ObjectMeta.of(shown), current);
        }
        resource.strategy()
                .view(request.subresource())
                .ifPresent(view -> view.write(shown, object));
        requireSameDeletion(object, current.tree());
        restore(object, current.tree());
    }

    /// Only a delete begins the deletion of an object, or changes its grace period.
    private void requireSameDeletion(ObjectNode object, ObjectNode current) {
        JsonNode before = current.path("metadata");
        JsonNode after = object.path("metadata");
        if (after.hasNonNull(DELETION) && !before.hasNonNull(DELETION)) {
            throw immutable(object, DELETION);
        }
        if (after.hasNonNull(GRACE_PERIOD)
                && !after.path(GRACE_PERIOD).asText().equals(before.path(GRACE_PERIOD).asText())) {
            throw immutable(object, GRACE_PERIOD);
        }
    }

    private ApiException immutable(ObjectNode object, String field) {
        ObjectMeta meta = ObjectMeta.of(object);
        return ApiErrors.invalid(
                resource.strategy().definition().kind().groupKind(),
                meta.name(),
                List.of(
                        FieldError.invalid(
                                "metadata." + field,
                                meta.metadata().path(field),
                                "field is immutable")));
    }

    /// Admission sees a write through a view, such as `scale`, in the kind of the view.
    private AdmissionRequest admission(
            UpdateRequest request, ObjectNode object, ApiObject current) {
        Optional<SubresourceView> view = resource.strategy().view(request.subresource());
        ObjectNode shown = view.isEmpty() ? object : view.get().show(object);
        return new AdmissionRequest(
                AdmissionRequest.Operation.UPDATE,
                resource.definition().resource(),
                view.isEmpty() ? resource.definition().kind() : GroupVersionKind.of(shown),
                request.name().namespace(),
                request.name().name(),
                request.subresource(),
                shown,
                view.isEmpty() ? current.tree() : view.get().show(current.tree()),
                request.context().requester(),
                request.options().dryRun(),
                request.context().warnings(),
                () -> request.options().toObject("UpdateOptions"));
    }

    /// Computes the outcome without writing.
    private UpdateOutcome dryRun(NamespacedName name, ObjectUpdate update) {
        Optional<ApiObject> current = resource.store().get(name, new ReadVersion.MostRecent());
        long revision = current.map(ApiObject::resourceVersion).orElse(0L);
        return switch (update.decide(withTextTree(current))) {
            case Decision.Write(ObjectNode object, _) ->
                    new UpdateOutcome(
                            current.isPresent()
                                    ? UpdateOutcome.Effect.UPDATED
                                    : UpdateOutcome.Effect.CREATED,
                            resource.store().asIfStored(object, revision));
            case Decision.Delete(ObjectNode last, _) ->
                    new UpdateOutcome(UpdateOutcome.Effect.DELETED, ApiObject.own(last, revision));
            case Decision.Keep keep ->
                    new UpdateOutcome(
                            UpdateOutcome.Effect.UNCHANGED,
                            current.orElseThrow(() -> resource.notFound(name)));
        };
    }
}
