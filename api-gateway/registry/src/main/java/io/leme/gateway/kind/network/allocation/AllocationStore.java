package io.leme.gateway.kind.network.allocation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectUpdate;
import io.leme.gateway.storage.ObjectUpdate.Decision;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.UpdateOutcome;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The allocations of one sort of values. Each allocated value has a key in the store.
///
/// A stored service always has the keys of its values, regardless of delays and clock skew: a
/// service gets a value only in a transaction that finds the key unchanged, and a key is deleted or
/// taken over only in one that finds its service unchanged and without the value.
///
/// Keys can be left behind: by a server that fails between the allocation and the write of the
/// service, and by a write with an unknown outcome. When such a key is older than [#ORPHAN_AGE],
/// the repair deletes it, or the next service that requests the value takes it over.
record AllocationStore(ObjectStore store, Form form, StoredServices services, InstantSource clock) {
    /// As in kube-apiserver, whose writes of services have no guards and rely on this time.
    private static final Duration ORPHAN_AGE = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(AllocationStore.class);

    /// The objects that represent allocated values.
    ///
    /// @param directory of their keys, in the place of a namespace; empty for none
    /// @param labels of the object of a value
    record Form(
            GroupVersionKind kind,
            String directory,
            Function<String, Map<String, String>> labels) {}

    /// @return the guard for the write of the service; empty if another service has the value
    Optional<WriteGuard> allocate(Claim claim) {
        // A service keeps its uid when its generated name is taken and it gets another one.
        return allocate(
                claim, each -> isOld(each) || (claim.hasUidOf(each) && !claim.isRecordedBy(each)));
    }

    /// Allocates a value unless a stored service has it, however young its allocation is.
    Optional<WriteGuard> takeOver(Claim claim) {
        return allocate(claim, _ -> true);
    }

    private Optional<WriteGuard> allocate(Claim claim, Predicate<ApiObject> isAbandoned) {
        NamespacedName name = name(claim.value());
        try {
            return guard(claim, store.create(name, object(claim)));
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.ALREADY_EXISTS);
        }
        ObjectUpdate update =
                current ->
                        current.isEmpty()
                                ? new Decision.Write(object(claim))
                                : current.filter(isAbandoned)
                                        .flatMap(this::whileUnused)
                                        .<Decision>map(guard ->
                                                new Decision.Write(object(claim), List.of(guard)))
                                        .orElseGet(Decision.Keep::new);
        return guard(claim, store.guaranteedUpdate(name, update).object());
    }

    /// The guard of an allocation that was made earlier; empty if it is gone.
    Optional<WriteGuard> confirm(Claim claim) {
        return find(claim.value()).flatMap(each -> guard(claim, each));
    }

    private Optional<WriteGuard> guard(Claim claim, ApiObject allocation) {
        return Optional.of(allocation)
                .filter(claim::isRecordedBy)
                .map(each ->
                        WriteGuard.unchanged(
                                store.key(name(claim.value())), each.resourceVersion()));
    }

    /// A guard that holds while a value has no allocation; empty if it has one.
    Optional<WriteGuard> whileFree(String value) {
        return find(value).isPresent()
                ? Optional.empty()
                : Optional.of(WriteGuard.unchanged(store.key(name(value)), 0));
    }

    /// Whether no other service has an allocation of the value.
    boolean isFreeFor(Claim claim) {
        return find(claim.value()).filter(each -> !claim.hasUidOf(each)).isEmpty();
    }

    /// All allocations, by their values.
    Map<String, ApiObject> all() {
        var query =
                ListQuery.mostRecent(
                        SelectionPredicate.namespace(form.directory()).with(OnUnreadable.SKIP));
        return store.list(query).items().stream()
                .collect(Collectors.toMap(each -> each.name().name(), each -> each));
    }

    /// Deletes the allocation of a claim, unless the stored service has the value.
    ///
    /// @param heldUntil a revision up to which the stored service had the value; 0 if it never did.
    ///   An allocation from before is deleted whatever its uid, because kube-apiserver chooses
    ///   others, and leaves the keys of ports behind.
    /// @return whether an allocation was deleted
    boolean release(Claim claim, long heldUntil) {
        return delete(
                claim.value(), each -> claim.hasUidOf(each) || each.resourceVersion() <= heldUntil);
    }

    /// Deletes an allocation if it is old and its service lacks the value.
    void releaseOrphan(ApiObject allocation) {
        String value = allocation.name().name();
        if (isOld(allocation) && isOfService(allocation) && delete(value, this::isOld)) {
            LOG.debug(
                    "Released {}, which the service {} does not have",
                    value,
                    Claim.ownerOf(allocation));
        }
    }

    private boolean delete(String value, Predicate<ApiObject> isMeant) {
        ObjectUpdate update =
                current ->
                        current.filter(isMeant)
                                .flatMap(this::whileUnused)
                                .<Decision>map(guard ->
                                        new Decision.Delete(
                                                current.orElseThrow().copy(), List.of(guard)))
                                .orElseGet(Decision.Keep::new);
        try {
            return store.guaranteedUpdate(name(value), update).effect()
                    == UpdateOutcome.Effect.DELETED;
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND);
            return false;
        }
    }

    /// Gives a stored service the allocation of a value that it has.
    ///
    /// @param isRight whether an allocation of this service can stay as it is
    void restore(Claim claim, ApiObject service, Predicate<ApiObject> isRight) {
        WriteGuard listed = services.whileUnchanged(service);
        try {
            store.guaranteedUpdate(
                    name(claim.value()),
                    current ->
                            services.isCurrent(service)
                                    ? restored(claim, current, listed, isRight)
                                    : new Decision.Keep());
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND);
        }
    }

    private Decision restored(
            Claim claim,
            Optional<ApiObject> current,
            WriteGuard listed,
            Predicate<ApiObject> isRight) {
        ApiObject present = current.filter(this::isOfService).orElse(null);
        if (present == null) {
            return new Decision.Write(object(claim), List.of(listed));
        }
        if (Claim.ownerOf(present).equals(claim.service())) {
            return isRight.test(present)
                    ? new Decision.Keep()
                    : new Decision.Write(object(claim), List.of(listed));
        }
        Optional<WriteGuard> unused = services.whileUnused(present);
        if (unused.isEmpty()) {
            LOG.warn(
                    "The services {} and {} both have {}; create one of them again",
                    claim.service(),
                    Claim.ownerOf(present),
                    claim.value());
            return new Decision.Keep();
        }
        return new Decision.Write(object(claim), List.of(listed, unused.get()));
    }

    private Optional<WriteGuard> whileUnused(ApiObject allocation) {
        return isOfService(allocation) ? services.whileUnused(allocation) : Optional.empty();
    }

    /// Users and other allocators may create `IPAddress` objects too, which keeps them from
    /// services.
    boolean isOfService(ApiObject allocation) {
        JsonNode parent = allocation.tree().at("/spec/parentRef");
        Map<String, String> labels = form.labels().apply(allocation.name().name());
        return parent.path("group").asText("").isEmpty()
                && parent.path("resource").asText("").equals("services")
                && allocation.meta().labels().entrySet().containsAll(labels.entrySet());
    }

    private boolean isOld(ApiObject allocation) {
        return allocation
                .meta()
                .creationTimestamp()
                .filter(then -> then.isBefore(clock.instant().minus(ORPHAN_AGE)))
                .isPresent();
    }

    private Optional<ApiObject> find(String value) {
        return store.get(name(value), new ReadVersion.MostRecent());
    }

    private NamespacedName name(String value) {
        return new NamespacedName(form.directory(), value);
    }

    private ObjectNode object(Claim claim) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.put("kind", form.kind().kind()).put("apiVersion", form.kind().apiVersion());
        ObjectMeta meta = ObjectMeta.of(object);
        meta.set("name", claim.value());
        meta.set("uid", claim.uid());
        meta.set("creationTimestamp", KubernetesTime.seconds(clock.instant()));
        form.labels()
                .apply(claim.value())
                .forEach((key, value) ->
                        meta.writable().withObjectProperty("labels").put(key, value));
        object.putObject("spec")
                .putObject("parentRef")
                .put("resource", "services")
                .put("namespace", claim.service().namespace())
                .put("name", claim.service().name());
        return object;
    }
}
