package io.leme.gateway.controller.apiserver;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.ExpiringKeys;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectStores;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StoredType;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// The endpoint reconciler `lease`: each server keeps a key `masterleases/ADDRESS` alive, and the
/// endpoints are the addresses of all these keys.
///
/// Gateways of an earlier release add their address without a lease. So while they may run, an
/// address is removed only if it has had a lease, which an annotation of the endpoints remembers.
public final class MasterLeases implements EndpointMembership {
    /// As in kube-apiserver.
    public static final Duration TIME_TO_LIVE = Duration.ofSeconds(15);

    private static final String LEASED = "leme.io/leased-addresses";
    private static final StoredType TYPE =
            new StoredType(
                    new GroupResource("", "apiserveripinfo"),
                    new GroupVersionKind("", "v1", "Endpoints"),
                    "/registry/masterleases/",
                    (_, _) -> "");

    private final ObjectStore leases;
    private final ExpiringKeys keys;
    private final String own;
    private final BooleanSupplier shared;

    /// @param stores without caches
    /// @param own address of this server
    /// @param shared whether a kube-apiserver has used the store, so that no earlier gateway does
    public MasterLeases(
            ObjectStores stores, ExpiringKeys keys, String own, BooleanSupplier shared) {
        this.leases = stores.open(TYPE);
        this.keys = keys;
        this.own = own;
        this.shared = shared;
    }

    @Override
    public void announce() {
        ObjectNode lease = JsonNodeFactory.instance.objectNode();
        lease.put("kind", TYPE.kind().kind())
                .put("apiVersion", TYPE.kind().apiVersion())
                .putObject("metadata");
        lease.putArray("subsets").addObject().putArray("addresses").addObject().put("ip", own);
        keys.renew(leases.key(new NamespacedName("", own)), JsonText.compact(lease));
    }

    @Override
    public void withdraw() {
        keys.revoke();
    }

    @Override
    public Set<String> addresses(Set<String> present, ObjectMeta metadata, boolean serving) {
        Set<String> addresses =
                leases.list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING)).items().stream()
                        .map(each -> each.tree().at("/subsets/0/addresses/0/ip").asText(""))
                        .filter(each -> !each.isEmpty())
                        .collect(Collectors.toCollection(TreeSet::new));
        if (serving) {
            addresses.add(own);
        }
        if (!shared.getAsBoolean()) {
            List<String> leasedBefore = List.of(metadata.annotation(LEASED).split(",", -1));
            metadata.writable()
                    .withObjectProperty("annotations")
                    .put(LEASED, String.join(",", addresses));
            present.stream().filter(each -> !leasedBefore.contains(each)).forEach(addresses::add);
        } else if (metadata.metadata().path("annotations") instanceof ObjectNode annotations) {
            annotations.remove(LEASED);
        }
        return addresses;
    }
}
