package io.leme.gateway.kind.network.allocation;

import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.SelectionPredicate;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds out whether a kube-apiserver has used the store: by its identity lease, or because it has
/// created the bitmap.
public final class StoreSharing {
    /// The label of the identity leases of API servers, and its value for gateways too.
    public static final String IDENTITY_LABEL = "apiserver.kubernetes.io/identity";

    public static final String IDENTITY = "kube-apiserver";

    /// The further label of the identity leases of gateways.
    public static final String GATEWAY_LABEL = "leme.io/gateway";

    private static final Logger LOG = LoggerFactory.getLogger(StoreSharing.class);

    private final PortBitmap bitmap;
    private final Supplier<Optional<ObjectStore>> leases;

    StoreSharing(PortBitmap bitmap, Supplier<Optional<ObjectStore>> leases) {
        this.bitmap = bitmap;
        this.leases = leases;
    }

    /// From memory: a kube-apiserver that has just started may not have been noticed.
    public boolean isShared() {
        return bitmap.isShared();
    }

    /// Looks for a kube-apiserver now, and records it for all gateways.
    ///
    /// @return whether the store is shared
    public boolean detect() {
        if (isShared()) {
            return true;
        }
        var query =
                ListQuery.mostRecent(
                        SelectionPredicate.namespace("kube-system").with(OnUnreadable.SKIP));
        boolean found =
                leases.get().stream()
                        .flatMap(store -> store.list(query).items().stream())
                        .anyMatch(each ->
                                IDENTITY.equals(each.label(IDENTITY_LABEL))
                                        && each.label(GATEWAY_LABEL) == null);
        if (found
                && !bitmap.change(state ->
                                new PortBitmap.Change(new PortBitmap.State(state.ports(), true)))
                        .shared()) {
            LOG.info(
                    "A kube-apiserver uses the store; stop any older gateways that"
                            + " do not support the node port bitmap");
        }
        return found;
    }
}
