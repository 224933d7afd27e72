package io.leme.gateway.server;

import io.leme.gateway.cache.CachedObjectStores;
import io.leme.gateway.http.filter.RuleFreshness;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.gateway.storage.ObjectPage;
import io.leme.machinery.meta.GroupResource;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The copies from which the gateway decides who may do what.
///
/// @param informers of roles, policies, webhooks and their bindings
/// @param storeOf gives equal values for the resources of one store
record RuleCaches(
        CachedObjectStores caches,
        List<ResourceInformer> informers,
        Function<GroupResource, ?> storeOf)
        implements RuleFreshness.Confirmation {
    private static final Duration INFORMER_WAIT = Duration.ofSeconds(1);

    /// Authentication and admission read these straight from their caches.
    private static final Set<GroupResource> LOOKED_UP =
            Set.of(
                    new GroupResource("", "serviceaccounts"),
                    new GroupResource("", "namespaces"),
                    new GroupResource("", "resourcequotas"),
                    new GroupResource("", "limitranges"));

    RuleCaches {
        informers = List.copyOf(informers);
    }

    @Override
    public boolean confirm() throws InterruptedException {
        Set<GroupResource> types = new HashSet<>(LOOKED_UP);
        informers.forEach(each -> types.add(each.groupResource()));
        Map<GroupResource, ObjectPage> cached = new HashMap<>();
        // Each store has its own revisions.
        for (List<GroupResource> ofStore :
                types.stream().collect(Collectors.groupingBy(storeOf)).values()) {
            Optional<Map<GroupResource, ObjectPage>> confirmed =
                    caches.confirm(Set.copyOf(ofStore));
            if (confirmed.isEmpty()) {
                return false;
            }
            cached.putAll(confirmed.get());
        }
        for (ResourceInformer each : informers) {
            ObjectPage state = Objects.requireNonNull(cached.get(each.groupResource()));
            if (!each.awaitState(state, INFORMER_WAIT)) {
                return false;
            }
        }
        return true;
    }
}
