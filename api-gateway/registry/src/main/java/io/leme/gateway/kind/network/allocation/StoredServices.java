package io.leme.gateway.kind.network.allocation;

import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Reads the most recent state of services, to find out which values are in use.
///
/// @param store asked for when it is first needed
public record StoredServices(Supplier<ObjectStore> store) {
    /// Without those that can't be read.
    List<ApiObject> all() {
        return list(OnUnreadable.SKIP);
    }

    boolean areAllReadable() {
        try {
            var _ = list(OnUnreadable.FAIL);
            return true;
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.STORAGE_READ_ERROR);
            return false;
        }
    }

    private List<ApiObject> list(OnUnreadable choice) {
        return store.get()
                .list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING.with(choice)))
                .items();
    }

    BitSet ports() {
        var ports = new BitSet();
        all().forEach(each -> ServiceValues.of(each.tree()).ports().forEach(ports::set));
        return ports;
    }

    public Optional<ApiObject> find(NamespacedName name) {
        return store.get().get(name, new ReadVersion.MostRecent());
    }

    /// Whether this is still the most recent state of a service.
    boolean isCurrent(ApiObject service) {
        return find(service.name())
                .filter(each -> each.resourceVersion() == service.resourceVersion())
                .isPresent();
    }

    public WriteGuard whileUnchanged(ApiObject service) {
        return WriteGuard.unchanged(store.get().key(service.name()), service.resourceVersion());
    }

    /// A guard that holds while the service of an allocation lacks its value; empty if it has it,
    /// or can't be read.
    Optional<WriteGuard> whileUnused(ApiObject allocation) {
        NamespacedName owner = Claim.ownerOf(allocation);
        Optional<ApiObject> service;
        try {
            service = find(owner);
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.STORAGE_READ_ERROR, StatusReason.INTERNAL_ERROR);
            return Optional.empty();
        }
        if (service.isEmpty()) {
            return Optional.of(WriteGuard.unchanged(store.get().key(owner), 0));
        }
        return service.filter(
                        each -> !ServiceValues.of(each.tree()).contains(allocation.name().name()))
                .map(this::whileUnchanged);
    }
}
