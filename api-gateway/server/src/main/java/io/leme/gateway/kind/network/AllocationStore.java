package io.leme.gateway.kind.network;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectUpdate.Decision;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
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
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Allocates values that only one service can have at a time, such as addresses and ports. Each
/// allocated value has a key in the store, so that several gateways agree.
///
/// A stored service always has the keys of its values, whatever is delayed and whatever the clocks
/// say: a service gets a value only in a transaction that finds the key unchanged, and a key is
/// deleted or taken over only in one that finds its service unchanged and without the value.
///
/// Keys can be left behind: by a gateway that fails between the allocation and the write of the
/// service, and by a write with an unknown outcome. When such a key is older than [#ORPHAN_AGE],
/// the next service that requests the value takes it over.
public final class AllocationStore {
    static final Duration ORPHAN_AGE = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(AllocationStore.class);

    private final ObjectStore store;
    private final GroupVersionKind kind;
    private final Map<String, String> labels;
    private final Supplier<ObjectStore> services;
    private final InstantSource clock;

    /// @param kind of the objects that represent allocated values
    /// @param labels of these objects
    /// @param services asked for when it is first needed
    public AllocationStore(
            ObjectStore store,
            GroupVersionKind kind,
            Map<String, String> labels,
            Supplier<ObjectStore> services,
            InstantSource clock) {
        this.store = store;
        this.kind = kind;
        this.labels = Map.copyOf(labels);
        this.services = services;
        this.clock = clock;
    }

    /// @return the guard for the write of the service, also when it had the value before; empty if
    ///   another service has it
    Optional<WriteGuard> allocate(String value, NamespacedName service, String uid) {
        NamespacedName name = new NamespacedName("", value);
        ApiObject allocation = createOrTakeOver(name, service, uid);
        return allocation.meta().uid().equals(uid)
                ? Optional.of(WriteGuard.unchanged(store.key(name), allocation.resourceVersion()))
                : Optional.empty();
    }

    private ApiObject createOrTakeOver(NamespacedName name, NamespacedName service, String uid) {
        try {
            return store.create(name, allocation(name.name(), service, uid));
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.ALREADY_EXISTS);
        }
        return store.guaranteedUpdate(
                        name,
                        current -> keepOrTakeOver(current, allocation(name.name(), service, uid)))
                .object();
    }

    /// All allocated values, each with whether it is old enough to be taken over.
    Map<String, Boolean> allocated() {
        return store.list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING)).items().stream()
                .collect(Collectors.toMap(each -> each.name().name(), this::isOld));
    }

    /// Whether no other service has the value.
    boolean isFree(String value, String uid) {
        return store.get(new NamespacedName("", value), new ReadVersion.MostRecent())
                .filter(each -> !each.meta().uid().equals(uid))
                .isEmpty();
    }

    /// Releases a value that is allocated to a service, unless the stored service has it. A failure
    /// is no failure of the request, whose write may be done; it only leaves the key behind.
    ///
    /// @param uid of the service, since another one may have taken its name
    void release(String value, String uid) {
        try {
            store.guaranteedUpdate(
                    new NamespacedName("", value), current -> keepOrDelete(current, uid));
        } catch (ApiException failure) {
            if (!failure.is(StatusReason.NOT_FOUND)) {
                LOG.info("Can't release {}: {}", value, failure.status().message());
            }
        }
    }

    private Decision keepOrDelete(Optional<ApiObject> current, String uid) {
        return current.filter(each -> each.meta().uid().equals(uid))
                .flatMap(this::whileUnused)
                .<Decision>map(
                        guard -> new Decision.Delete(current.orElseThrow().copy(), List.of(guard)))
                .orElseGet(Decision.Keep::new);
    }

    private Decision keepOrTakeOver(Optional<ApiObject> current, ObjectNode wanted) {
        if (current.isEmpty()) {
            return new Decision.Write(wanted);
        }
        return current.filter(each -> isOld(each) || isOfEarlierName(each, wanted))
                .flatMap(this::whileUnused)
                .<Decision>map(guard -> new Decision.Write(wanted, List.of(guard)))
                .orElseGet(Decision.Keep::new);
    }

    private boolean isOld(ApiObject allocation) {
        return allocation
                .meta()
                .creationTimestamp()
                .filter(then -> then.isBefore(clock.instant().minus(ORPHAN_AGE)))
                .isPresent();
    }

    /// A service keeps its uid when its generated name is taken and it gets another one.
    private static boolean isOfEarlierName(ApiObject allocation, ObjectNode wanted) {
        return allocation.meta().uid().equals(ObjectMeta.of(wanted).uid())
                && !ownerOf(allocation.tree()).equals(ownerOf(wanted));
    }

    /// A guard that holds while the service of an allocation lacks its value; empty if it has it.
    private Optional<WriteGuard> whileUnused(ApiObject allocation) {
        NamespacedName owner = ownerOf(allocation.tree());
        Optional<ApiObject> service = services.get().get(owner, new ReadVersion.MostRecent());
        boolean used =
                service.filter(each -> each.meta().uid().equals(allocation.meta().uid()))
                        .filter(each ->
                                ServiceAllocator.allocatedValues(each.tree())
                                        .contains(allocation.meta().name()))
                        .isPresent();
        long version = service.map(ApiObject::resourceVersion).orElse(0L);
        return used
                ? Optional.empty()
                : Optional.of(WriteGuard.unchanged(services.get().key(owner), version));
    }

    private ObjectNode allocation(String value, NamespacedName service, String uid) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.put("kind", kind.kind()).put("apiVersion", kind.apiVersion());
        ObjectMeta meta = ObjectMeta.of(object);
        meta.set("name", value);
        meta.set("uid", uid);
        meta.set("creationTimestamp", KubernetesTime.seconds(clock.instant()));
        if (!labels.isEmpty()) {
            ObjectNode given = meta.writable().putObject("labels");
            labels.forEach(given::put);
        }
        object.putObject("spec")
                .putObject("parentRef")
                .put("group", "")
                .put("resource", "services")
                .put("namespace", service.namespace())
                .put("name", service.name());
        return object;
    }

    private static NamespacedName ownerOf(ObjectNode allocation) {
        var owner = allocation.at("/spec/parentRef");
        return new NamespacedName(
                owner.path("namespace").asText(""), owner.path("name").asText(""));
    }
}
