package io.leme.gateway.kind.network.allocation;

import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.WriteGuard;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Reads the most recent state of services, to find out which values are in use.
///
/// @param store asked for when it is first needed
record StoredServices(Supplier<ObjectStore> store) {
    List<ApiObject> all() {
        return store.get().list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING)).items();
    }

    BitSet ports() {
        var ports = new BitSet();
        all().forEach(each -> ServiceValues.of(each.tree()).ports().forEach(ports::set));
        return ports;
    }

    /// Whether this is still the most recent state of a service.
    boolean isCurrent(ApiObject service) {
        return store.get()
                .get(service.name(), new ReadVersion.MostRecent())
                .filter(each -> each.resourceVersion() == service.resourceVersion())
                .isPresent();
    }

    WriteGuard whileUnchanged(ApiObject service) {
        return WriteGuard.unchanged(store.get().key(service.name()), service.resourceVersion());
    }

    /// A guard that holds while the service of an allocation lacks its value; empty if it has it.
    Optional<WriteGuard> whileUnused(ApiObject allocation) {
        NamespacedName owner = Claim.ownerOf(allocation);
        Optional<ApiObject> service = store.get().get(owner, new ReadVersion.MostRecent());
        if (service.isEmpty()) {
            return Optional.of(WriteGuard.unchanged(store.get().key(owner), 0));
        }
        return service.filter(
                        each -> !ServiceValues.of(each.tree()).contains(allocation.name().name()))
                .map(this::whileUnchanged);
    }
}
