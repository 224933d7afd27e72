package io.leme.gateway.registry.generic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.storage.ObjectUpdate.Decision;
import io.leme.gateway.storage.ReadVersion;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.fields.ManagedFields;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.RandomSuffix;
import io.leme.machinery.meta.RandomUuid;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Creates objects.
record CreateOperation(ResourceContext resource) {
    private static final int MAX_GENERATED_PREFIX = 58;
    private static final int MAX_GENERATED_NAMES = 8;
    private static final int MAX_ADMISSIONS = 4;
    private static final String MANAGED_FIELDS = "managedFields";

    private static final List<String> SYSTEM_FIELDS =
            List.of(
                    "creationTimestamp",
                    "uid",
                    "deletionTimestamp",
                    "deletionGracePeriodSeconds",
                    "selfLink");

    ApiObject create(
            RequestContext context, String namespace, ObjectNode served, WriteOptions options) {
        ObjectMeta asked = ObjectMeta.of(served);
        String askedVersion = asked.resourceVersion();
        asked.writable().remove("resourceVersion");
        placeInNamespace(asked, namespace);
        asked.writable().remove(SYSTEM_FIELDS);
        ObjectMetaValidation.deduplicateOwners(served, context);
        ObjectNode object = resource.conversion().toStored(served);
        resource.strategy().defaults(object);
        // What admission changes belongs to no field manager, as in kube-apiserver.
        resource.track(null, object, options, "");
        mutate(context, admission(context, object, options, false));

        ObjectMeta meta = ObjectMeta.of(object);
        String version = meta.resourceVersion().isEmpty() ? askedVersion : meta.resourceVersion();
        meta.set("resourceVersion", "");
        fillSystemFields(object);
        boolean generates = meta.name().isEmpty() && !meta.generateName().isEmpty();
        return resource.served(
                generates
                        ? storeUnderNewName(context, object, version, options)
                        : store(context, object, version, options));
    }

    /// Runs mutating admission, which may not move the object out of the namespace for which the
    /// request was authorized.
    void mutate(RequestContext context, AdmissionRequest request) {
        ObjectNode object = Objects.requireNonNull(request.object());
        JsonNode managers = object.path("metadata").path(MANAGED_FIELDS);
        if (resource.dependencies().admission().mutate(request)) {
            keepValidManagers(object, managers, context);
            ObjectMetaValidation.deduplicateOwners(object, context);
        }
        placeInNamespace(ObjectMeta.of(object), request.namespace());
    }

    /// Entries that can't be parsed would fail every later write of the object.
    private static void keepValidManagers(
            ObjectNode object, JsonNode before, RequestContext context) {
        ObjectNode metadata = ObjectMeta.of(object).writable();
        JsonNode after = metadata.path(MANAGED_FIELDS);
        if (after.equals(before) || ManagedFields.areValid(after)) {
            return;
        }
        metadata.remove(MANAGED_FIELDS);
        if (!before.isMissingNode()) {
            metadata.set(MANAGED_FIELDS, before);
        }
        context.warnings()
                .accept(
                        ".metadata.managedFields was in an invalid state after admission; this"
                                + " could be caused by an outdated mutating admission controller;"
                                + " please fix your requests: an entry can't be parsed");
    }

    /// Prepares an object that an update or an apply is about to create.
    ///
    /// @param applied whether it already has its `managedFields`
    Decision.Write prepareForUpsert(
            RequestContext context, ObjectNode object, WriteOptions options, boolean applied) {
        ObjectMeta meta = ObjectMeta.of(object);

        ObjectMetaValidation.deduplicateOwners(object, context);
        meta.writable().remove(SYSTEM_FIELDS);

        resource.strategy().defaults(object);
        if (!applied) {
            resource.track(null, object, options, "");
        }
        AdmissionRequest request = admission(context, object, options, true);
        mutate(context, request);
        requireName(meta, request.name());
        meta.set("resourceVersion", "");
        fillSystemFields(object);
        resource.strategy().prepareForCreate(object);
        resource.strategy().allocator().requireReservable(object, options.dryRun());
        resource.requireValid(object, null);
        context.creation().run();
        return new Decision.Write(object, resource.admit(request, object, null));
    }

    private ApiObject storeUnderNewName(
            RequestContext context, ObjectNode object, String version, WriteOptions options) {
        ObjectMeta meta = ObjectMeta.of(object);
        String prefix = meta.generateName();
        for (int i = 0; i < MAX_GENERATED_NAMES; i++) {
            meta.set("name", generatedName(prefix));
            try {
                return store(context, object.deepCopy(), version, options);
            } catch (ApiException failure) {
                failure.throwUnless(StatusReason.ALREADY_EXISTS);
            }
        }

        throw ApiErrors.nameNotGenerated(resource.groupResource(), meta.name());
    }

    /// @param version that the request has set; refused as late as in kube-apiserver, which does so
    ///   when it writes
    private ApiObject store(
            RequestContext context, ObjectNode object, String version, WriteOptions options) {
        resource.strategy().prepareForCreate(object);
        resource.strategy().allocator().requireReservable(object, options.dryRun());
        resource.requireValid(object, null);
        AdmissionRequest request = admission(context, object, options, false);
        List<WriteGuard> guards = resource.admit(request, object, null);
        NamespacedName name = NamespacedName.of(ObjectMeta.of(object));
        if (options.dryRun()) {
            refuseExisting(name);
            return resource.store().asIfStored(object, 0);
        }

        try {
            requireNoVersion(version);
            return write(request, name, object, guards);
        } catch (ApiException failure) {
            // After a timeout the object may be stored, now or later, and then needs what was
            // reserved.
            if (!failure.is(StatusReason.TIMEOUT)) {
                resource.strategy().allocator().release(object, null);
            }
            resource.dependencies().admission().writeAbandoned(request);
            if (failure.is(StatusReason.ALREADY_EXISTS)) {
                refuseExisting(name);
            }
            throw failure;
        }
    }

    /// Admits the object again if it has lost a reservation on its way to the store.
    private ApiObject write(
            AdmissionRequest request,
            NamespacedName name,
            ObjectNode object,
            List<WriteGuard> first) {
        List<WriteGuard> guards = first;
        for (int admissions = 1; ; admissions++) {
            try {
                return resource.store().create(name, object, guards);
            } catch (ApiException failure) {
                if (!failure.is(StatusReason.CONFLICT) || admissions == MAX_ADMISSIONS) {
                    throw failure;
                }
            }
            guards = resource.admit(request, object, null);
        }
    }

    private void refuseExisting(NamespacedName name) {
        Optional<ApiObject> existing = resource.store().get(name, new ReadVersion.MostRecent());
        if (existing.isPresent()) {
            throw existing.get().meta().isTerminating()
                    ? ApiErrors.alreadyExistsTerminating(resource.groupResource(), name.name())
                    : ApiErrors.alreadyExists(resource.groupResource(), name.name());
        }
    }

    private AdmissionRequest admission(
            RequestContext context, ObjectNode object, WriteOptions options, boolean upsert) {
        ObjectMeta meta = ObjectMeta.of(object);
        return new AdmissionRequest(
                AdmissionRequest.Operation.CREATE,
                resource.definition().resource(),
                resource.definition().kind(),
                meta.namespace(),
                meta.name(),
                "",
                object,
                null,
                context.requester(),
                options.dryRun(),
                context.warnings(),
                upsert
                        ? new AdmissionRequest.UpsertOptions(options)
                        : () -> options.toObject("CreateOptions"));
    }

    private void fillSystemFields(ObjectNode object) {
        ObjectMeta meta = ObjectMeta.of(object);
        meta.set("uid", RandomUuid.of(resource.dependencies().random()).toString());
        meta.set(
                "creationTimestamp",
                KubernetesTime.seconds(resource.dependencies().clock().instant()));
        meta.setGeneration(resource.strategy().countsGenerations() ? 1 : 0);
    }

    private String generatedName(String prefix) {
        return prefix.substring(0, Math.min(prefix.length(), MAX_GENERATED_PREFIX))
                + RandomSuffix.of(resource.dependencies().random());
    }

    private static void requireNoVersion(String version) {
        if (!version.isEmpty()) {
            throw ApiErrors.unknown("resourceVersion should not be set on objects to be created");
        }
    }

    /// Sets the namespace of the path on an object that names none.
    ///
    /// @throws ApiException BadRequest when it names another one
    void placeInNamespace(ObjectMeta meta, String namespace) {
        if (!resource.definition().namespaced()) {
            meta.set("namespace", "");
        } else if (meta.namespace().isEmpty()) {
            meta.set("namespace", namespace);
        } else if (!meta.namespace().equals(namespace)) {
            throw ApiErrors.badRequest(
                    "the namespace of the provided object does not match the namespace sent on "
                            + "the request");
        }
    }

    /// @throws ApiException BadRequest unless the object has the name of the URL
    static void requireName(ObjectMeta meta, String name) {
        if (meta.name().isEmpty()) {
            throw ApiErrors.badRequest(
                    ("the name of the object (%s based on URL) was undeterminable: name must be"
                                    + " provided")
                            .formatted(name));
        }
        if (!meta.name().equals(name)) {
            throw ApiErrors.badRequest(
                    "the name of the object (%s) does not match the name on the URL (%s)"
                            .formatted(meta.name(), name));
        }
    }

    /// Admits the body of an action, such as an `Eviction`, as the creation of an object.
    void admitAction(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectNode body,
            WriteOptions options) {
        var request =
                new AdmissionRequest(
                        AdmissionRequest.Operation.CREATE,
                        context.alias().orElse(resource.definition().resource()),
                        resource.definition().subresource(subresource).orElseThrow().kind(),
                        name.namespace(),
                        name.name(),
                        context.alias().isPresent() ? "" : subresource,
                        body,
                        null,
                        context.requester(),
                        options.dryRun(),
                        context.warnings(),
                        () -> options.toObject("CreateOptions"));
        mutate(context, request);
        resource.dependencies().admission().validate(request);
    }
}
