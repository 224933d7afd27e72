package io.leme.gateway.controller;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.plugin.ObjectBytes;
import io.leme.gateway.admission.plugin.QuotaUsageCounter;
import io.leme.gateway.admission.plugin.ResourceQuotaAdmission;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.generic.UnservedKinds;
import io.leme.gateway.storage.ReadVersion;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.TimeSlice;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Calculates how much the objects of a namespace use of its quotas, and writes it into their
/// status.
///
/// Objects are charged before they are stored, so a status may show more than can be counted yet.
/// It is lowered only if the quota was not charged since the last recalculation, and only to what a
/// consistent list shows after the fence was written: the cache may lag, and a charged object may
/// be delayed for any time. Usage is calculated again for each attempt to write it, and several
/// gateways may do so at once.
///
/// Threads: one at a time for each namespace.
final class ResourceQuotaReconciler {
    private static final RequestContext CONTEXT =
            RequestContext.GATEWAY.by("resourcequota-controller");
    private static final Logger LOG = LoggerFactory.getLogger(ResourceQuotaReconciler.class);

    private final Supplier<ResourceCatalog> catalogs;
    private final QuotaFences fences;
    private final InstantSource clock;

    /// The resourceVersions of the quotas of each namespace after their last recalculation.
    private final Map<String, Map<NamespacedName, String>> lastVersions = new ConcurrentHashMap<>();

    private volatile BiConsumer<String, QuotaUsageCounter> others = (_, _) -> {};

    /// @param clock for the grace periods of deleted pods
    ResourceQuotaReconciler(
            Supplier<ResourceCatalog> catalogs, QuotaFences fences, InstantSource clock) {
        this.fences = fences;
        this.clock = clock;
        this.catalogs = catalogs;
    }

    void countAlso(Predicate<String> names, Function<String, Map<String, Long>> usage) {
        others = (namespace, count) -> count.set(names, () -> usage.apply(namespace));
    }

    /// The result of a recalculation.
    enum Outcome {
        NO_QUOTAS,
        COUNTED,
        /// More is charged than was counted: for objects that are not stored yet, or for objects
        /// that never will be. The next recalculation can tell.
        UNSETTLED,
        /// A failure that a retry may resolve.
        FAILED
    }

    Outcome recalculate(String namespace) {
        try {
            Resource quotas = catalogs.get().find(ResourceQuotaAdmission.QUOTAS).orElseThrow();
            List<ApiObject> all = quotas.list(namespace, ListOptions.ALL).items();
            Map<NamespacedName, String> before = lastVersions.getOrDefault(namespace, Map.of());
            Map<NamespacedName, String> after = new HashMap<>();
            Outcome outcome = Outcome.COUNTED;
            for (ApiObject quota : all) {
                NamespacedName name = quota.name();
                Counted counted = count(quotas, name, before.getOrDefault(name, ""));
                after.put(name, counted.version());
                if (outcome != Outcome.FAILED && counted.outcome() != Outcome.COUNTED) {
                    outcome = counted.outcome();
                }
            }
            if (all.isEmpty()) {
                lastVersions.remove(namespace);
                return Outcome.NO_QUOTAS;
            }
            lastVersions.put(namespace, after);
            return outcome;
        } catch (ApiException failure) {
            LOG.info("Can't update the quotas of {}: {}", namespace, failure.status().message());
            return Outcome.FAILED;
        }
    }

    /// A quota after its recalculation.
    private record Counted(String version, Outcome outcome) {}

    /// @param lastVersion resourceVersion after the last recalculation; empty if there was none
    private Counted count(Resource quotas, NamespacedName name, String lastVersion) {
        var kept = new AtomicBoolean();
        var complete = new AtomicBoolean();
        Resource.Written written =
                quotas.patch(
                        CONTEXT,
                        name,
                        "status",
                        current -> {
                            ObjectNode quota = current.deepCopy();
                            boolean untouched =
                                    ObjectMeta.of(quota).resourceVersion().equals(lastVersion);
                            QuotaUsageCounter count = count(quota, untouched, complete);
                            kept.set(!untouched && count.keepCharged());
                            count.write();
                            return quota;
                        },
                        ControllerWrites.OPTIONS);
        Outcome counted = kept.get() ? Outcome.UNSETTLED : Outcome.COUNTED;
        return new Counted(
                written.object().meta().resourceVersion(),
                complete.get() ? counted : Outcome.FAILED);
    }

    /// Counts from memory, and again consistently if the result would let more objects in.
    ///
    /// @param complete is set to whether every resource could be listed
    private QuotaUsageCounter count(ObjectNode quota, boolean mayLower, AtomicBoolean complete) {
        String namespace = ObjectMeta.of(quota).namespace();
        QuotaUsageCounter cached = counter(quota);
        complete.set(addAll(namespace, ListOptions.ALL_FROM_MEMORY, cached));
        if (mayLower && (cached.isBelowCharged() || cached.isFirst())) {
            fences.write(namespace);
        } else if (!cached.isFirst()) {
            return cached;
        }
        QuotaUsageCounter consistent = counter(quota);
        ResourceCatalog before = catalogs.get();
        boolean listed = addAll(namespace, ListOptions.ALL, consistent);
        complete.set(skipUnserved(quota, before, consistent) && listed);
        return consistent;
    }

    /// A custom kind that this gateway does not serve yet may have objects all the same.
    ///
    /// @return whether there is no such kind
    private static boolean skipUnserved(
            ObjectNode quota, ResourceCatalog catalog, QuotaUsageCounter count) {
        boolean none = true;
        for (Map.Entry<String, JsonNode> limit : quota.at("/spec/hard").properties()) {
            String[] name = limit.getKey().split("[/.]", 3);
            if (name.length == 3 && name[0].equals("count")) {
                var resource = new GroupResource(name[2], name[1]);
                try {
                    new UnservedKinds(catalog).requireAbsent(resource);
                } catch (ApiException unserved) {
                    if (!count.skip(resource)) {
                        throw unserved;
                    }
                    none = false;
                }
            }
        }
        return none;
    }

    private QuotaUsageCounter counter(ObjectNode quota) {
        return new QuotaUsageCounter(quota, new CatalogLookup(catalogs), clock.instant());
    }

    /// @return whether every resource could be listed
    private boolean addAll(String namespace, ListOptions options, QuotaUsageCounter count) {
        others.accept(namespace, count);
        count.set(
                ObjectBytes.NAME::equals,
                () -> Map.of(ObjectBytes.NAME, bytesIn(namespace, options)));
        var slice = new TimeSlice();
        boolean complete = true;
        for (Resource resource : catalogs.get().all()) {
            ResourceDefinition definition = resource.definition();
            if (definition.namespaced()
                    && definition.verbs().contains("watch")
                    && count.concerns(definition.resource().groupResource())) {
                complete &= add(resource, namespace, options, count, slice);
            }
        }
        return complete;
    }

    private long bytesIn(String namespace, ListOptions options) {
        ReadVersion version =
                options.equals(ListOptions.ALL)
                        ? new ReadVersion.MostRecent()
                        : new ReadVersion.Any();
        Set<GroupResource> counted = new HashSet<>();
        return catalogs.get().all().stream()
                .filter(each -> each.form().isPresent() && takesBytes(each.definition()))
                .filter(each -> counted.add(each.definition().resource().groupResource()))
                .mapToLong(each -> each.stored().bytesIn(namespace, version))
                .sum();
    }

    /// Events are not watched, so their bytes are freed by the next recalculation for another
    /// reason. Those of `events.k8s.io` are the same objects.
    private static boolean takesBytes(ResourceDefinition definition) {
        return ResourceQuotaController.isCounted(definition)
                || definition.resource().groupResource().equals(new GroupResource("", "events"));
    }

    /// A kind that can't be listed, such as one whose conversion webhook is down, does not hold up
    /// the others.
    private static boolean add(
            Resource resource,
            String namespace,
            ListOptions options,
            QuotaUsageCounter count,
            TimeSlice slice) {
        GroupResource name = resource.definition().resource().groupResource();
        try {
            for (ApiObject each : resource.listLazily(namespace, options).all()) {
                count.add(name, each.view());
                slice.check();
            }
            return true;
        } catch (ApiException failure) {
            if (!count.skip(name)) {
                throw failure;
            }
            LOG.info("Can't count the {} of {}: {}", name, namespace, failure.status().message());
            return false;
        }
    }
}
