package io.leme.gateway.registry.generic;

import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.registry.DeleteOutcome;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.storage.ObjectUpdate.Decision;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.UpdateOutcome;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupKind;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.PropagationPolicy;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiStatus;
import io.leme.machinery.meta.status.StatusDetails;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Deletes objects, or marks them as terminating when they have to wait for finalizers or a grace
/// period.
///
/// The propagation policy becomes a finalizer, which the garbage collector handles and removes.
record DeleteOperation(ResourceContext resource) {
    private static final String ORPHAN = "orphan";
    private static final String FOREGROUND = "foregroundDeletion";

    /// Nanoseconds in a second. Grace periods of more than 292 years overflow, as they do in Go.
    private static final long NANOS = 1_000_000_000L;

    DeleteOutcome delete(RequestContext context, NamespacedName name, ApiDeleteOptions options) {
        String warning = resource.strategy().deletionWarning();
        if (options.propagation().isEmpty() && !warning.isEmpty()) {
            context.warnings().accept(warning);
        }
        if (options.dryRun()) {
            return dryRun(context, name, options);
        }

        UpdateOutcome outcome =
                resource.store()
                        .guaranteedUpdate(
                                name,
                                current ->
                                        decide(
                                                context,
                                                name,
                                                options,
                                                current.map(ApiObject::withTextTree)));

        if (outcome.effect() == UpdateOutcome.Effect.DELETED) {
            resource.strategy().allocator().release(outcome.object().view(), null);
            return deletedResult(outcome.object());
        }
        return new DeleteOutcome.LastState(resource.served(outcome.object()));
    }

    /// What the object has reserved, such as an address, is not known, and is left to the repair.
    DeleteOutcome deleteUnreadable(NamespacedName name, boolean dryRun) {
        resource.store().deleteUnreadable(name, dryRun);
        return new DeleteOutcome.Gone(
                ApiStatus.success(
                        StatusDetails.of(
                                new GroupResource("", resource.definition().kind().kind()),
                                name.name())));
    }

    private Decision decide(
            RequestContext context,
            NamespacedName name,
            ApiDeleteOptions options,
            Optional<ApiObject> found) {
        ApiObject current = found.orElseThrow(() -> resource.notFound(name));
        requirePreconditions(name, options, current);
        AdmissionRequest request = admission(context, name, options, current);
        resource.dependencies().admission().mutate(request);
        resource.dependencies().admission().validate(request);
        ObjectNode object = current.copy();
        ObjectMeta meta = ObjectMeta.of(object);
        Optional<Long> asked = options.gracePeriodSeconds();
        long left = currentGracePeriod(meta);
        if (left > 0 && asked.orElse(left) >= left) {
            // Only a shorter grace period changes a terminating object.
            return new Decision.Keep();
        }

        boolean again = meta.isTerminating();
        long seconds =
                again
                        ? Math.min(asked.orElse(left), left)
                        : resource.strategy().gracePeriodSeconds(object, asked);
        if (!again) {
            resource.strategy().prepareForDelete(object);
        }
        propagation(options, meta)
                .ifPresent(policy -> meta.setFinalizers(finalizers(meta, policy)));
        boolean hasFinalizers = resource.strategy().waitsForFinalizers(object);
        boolean atOnce = !hasFinalizers && seconds == 0;
        if (again) {
            shortenGracePeriod(meta, seconds);
            if (resource.strategy().holdsObjects()) {
                completeDeletionMark(object);
            }
        } else if (!atOnce || resource.strategy().deletesGracefully()) {
            markDeleted(meta, seconds);
        }
        if (atOnce) {
            return new Decision.Delete(object);
        }
        return again && object.equals(current.tree())
                ? new Decision.Keep()
                : new Decision.Write(object);
    }

    /// The request comes first, then the finalizers of the object, then the default of its kind.
    ///
    /// @return empty to leave the finalizers as they are
    private Optional<PropagationPolicy> propagation(ApiDeleteOptions options, ObjectMeta meta) {
        if (!resource.definition().isGarbageCollected()) {
            return Optional.of(PropagationPolicy.BACKGROUND);
        }
        return options.propagation().isEmpty()
                        && resource.strategy().orphansByDefault()
                        && !meta.finalizers().contains(FOREGROUND)
                ? Optional.of(PropagationPolicy.ORPHAN)
                : options.propagation();
    }

    /// The grace period that the object was deleted with; 0 when it is not terminating.
    private static long currentGracePeriod(ObjectMeta meta) {
        return meta.metadata().path("deletionGracePeriodSeconds").asLong(0);
    }

    /// The finalizers that tell the garbage collector what to do with dependents.
    private static List<String> finalizers(ObjectMeta meta, PropagationPolicy policy) {
        List<String> finalizers = new ArrayList<>(meta.finalizers());
        finalizers.removeAll(List.of(ORPHAN, FOREGROUND));
        switch (policy) {
            case ORPHAN -> finalizers.add(ORPHAN);
            case FOREGROUND -> finalizers.add(FOREGROUND);
            case BACKGROUND -> {
                // The collector deletes the dependents after their owner.
            }
        }
        return finalizers;
    }

    private void markDeleted(ObjectMeta meta, long graceSeconds) {
        Instant end = resource.dependencies().clock().instant().plusNanos(graceSeconds * NANOS);
        meta.set("deletionTimestamp", KubernetesTime.seconds(end));
        if (resource.strategy().holdsObjects()) {
            return;
        }
        meta.writable().put("deletionGracePeriodSeconds", graceSeconds);
        if (meta.generation() > 0) {
            meta.setGeneration(meta.generation() + 1);
        }
    }

    /// A definition or a namespace gets its grace period only from a repeated delete, and a
    /// namespace only once it is empty.
    private static void completeDeletionMark(ObjectNode object) {
        if (object.at("/spec/finalizers").isEmpty()) {
            ObjectMeta.of(object)
                    .writable()
                    .putIfAbsent("deletionGracePeriodSeconds", IntNode.valueOf(0));
        }
    }

    /// A repeated delete can shorten the grace period, never extend it. As in Kubernetes, one that
    /// would be over already ends now, and is not 0 unless that was asked for.
    private void shortenGracePeriod(ObjectMeta meta, long graceSeconds) {
        long left = currentGracePeriod(meta);
        if (graceSeconds < left) {
            Instant end =
                    meta.deletionTimestamp()
                            .orElseThrow()
                            .minusNanos((left - graceSeconds) * NANOS);
            Instant now = resource.dependencies().clock().instant();
            boolean over = end.isBefore(now);
            meta.set("deletionTimestamp", KubernetesTime.seconds(over ? now : end));
            meta.writable()
                    .put(
                            "deletionGracePeriodSeconds",
                            over ? Math.min(graceSeconds, 1) : graceSeconds);
        }
    }

    private DeleteOutcome dryRun(
            RequestContext context, NamespacedName name, ApiDeleteOptions options) {
        Optional<ApiObject> current = resource.store().get(name, new ReadVersion.MostRecent());
        long revision = current.map(ApiObject::resourceVersion).orElse(0L);
        return switch (decide(context, name, options, current)) {
            case Decision.Delete(ObjectNode last, _) ->
                    deletedResult(ApiObject.own(last, revision));
            case Decision.Write(ObjectNode withDeletionTimestamp, _) ->
                    new DeleteOutcome.LastState(
                            resource.served(ApiObject.own(withDeletionTimestamp, revision)));
            case Decision.Keep keep ->
                    new DeleteOutcome.LastState(
                            resource.served(current.orElseThrow(() -> resource.notFound(name))));
        };
    }

    private DeleteOutcome deletedResult(ApiObject last) {
        if (resource.strategy().returnsDeletedObject()) {
            return new DeleteOutcome.LastState(resource.served(last));
        }
        return new DeleteOutcome.Gone(
                ApiStatus.success(
                        StatusDetails.of(resource.groupResource(), last.meta().name())
                                .withUid(last.meta().uid())));
    }

    private void requirePreconditions(
            NamespacedName name, ApiDeleteOptions options, ApiObject current) {
        options.preconditions()
                .uid()
                .ifPresent(asked -> require(name, "UID", asked, current.meta().uid()));
        options.preconditions()
                .resourceVersion()
                .ifPresent(asked ->
                        require(
                                name,
                                "ResourceVersion",
                                asked,
                                Long.toString(current.resourceVersion())));
    }

    /// The conflict of most deletes names the stored kind, where other conflicts name the resource.
    private void require(NamespacedName name, String field, String asked, String present) {
        if (asked.equals(present)) {
            return;
        }
        if (resource.strategy().holdsObjects()) {
            throw ApiErrors.conflict(
                    resource.groupResource(),
                    name.name(),
                    "%4$s failed: %1$s in precondition: %2$s, %1$s in object meta: %3$s"
                            .formatted(
                                    field,
                                    asked,
                                    present,
                                    resource.groupResource().group().isEmpty()
                                            ? "Precondition"
                                            : "precondition"));
        }
        GroupKind kind = resource.strategy().definition().kind().groupKind();
        throw ApiErrors.conflict(
                new GroupResource(kind.group(), kind.kind()),
                name.name(),
                "the %1$s in the precondition (%2$s) does not match the %1$s in record (%3$s)"
                                .formatted(field, asked, present)
                        + ". The object might have been "
                        + (field.equals("UID") ? "deleted and then recreated" : "modified"));
    }

    private AdmissionRequest admission(
            RequestContext context,
            NamespacedName name,
            ApiDeleteOptions options,
            ApiObject current) {
        return new AdmissionRequest(
                AdmissionRequest.Operation.DELETE,
                resource.definition().resource(),
                resource.definition().kind(),
                name.namespace(),
                name.name(),
                "",
                null,
                current.tree(),
                context.requester(),
                options.dryRun(),
                context.warnings(),
                options::toObject);
    }
}
