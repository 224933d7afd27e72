package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.gateway.admission.pod.PodUsage;
import io.leme.gateway.admission.pod.ResourceAmounts;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.format.Quantity;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Counts how much the objects of a namespace use of one quota.
///
/// Used by one thread.
public final class QuotaUsageCounter {
    private static final Set<GroupResource> OF_MANY_NAMES =
            Set.of(PodAdmission.PODS, ResourceUsage.SERVICES, ResourceUsage.CLAIMS);

    private final ObjectNode quota;
    private final JsonNode spec;
    private final ObjectLookup objects;
    private final Instant now;
    private final Map<String, BigDecimal> used = new TreeMap<>();
    private final Set<GroupResource> counted = new HashSet<>();

    /// @param quota its status is set by [#write]
    public QuotaUsageCounter(ObjectNode quota, ObjectLookup objects, Instant now) {
        this.objects = objects;
        this.now = now;
        this.quota = quota;
        this.spec = quota.path("spec");
        spec.path("hard").fieldNames().forEachRemaining(name -> used.put(name, BigDecimal.ZERO));
    }

    /// Whether objects of a resource may count. True once per resource, so that a kind that is
    /// served in several versions is counted in one.
    public boolean concerns(GroupResource resource) {
        return (OF_MANY_NAMES.contains(resource)
                        || (resource.equals(DeviceUsage.CLAIMS)
                                && used.keySet().stream().anyMatch(DeviceUsage::mayCountFor))
                        || used.containsKey("count/" + resource)
                        || (resource.group().isEmpty() && used.containsKey(resource.resource())))
                && counted.add(resource);
    }

    public void add(GroupResource resource, ObjectNode object) {
        if (QuotaScope.matches(spec, resource, object)) {
            usage(resource, object)
                    .forEach((name, amount) ->
                            used.computeIfPresent(name, (_, before) -> before.add(amount)));
        }
    }

    /// Sets the amounts of resources that are no objects.
    ///
    /// @param amounts asked only if the quota limits one of the names
    public void set(Predicate<String> names, Supplier<Map<String, Long>> amounts) {
        if (used.keySet().stream().anyMatch(names)) {
            amounts.get().forEach((name, amount) -> used.replace(name, BigDecimal.valueOf(amount)));
        }
    }

    private Map<String, BigDecimal> usage(GroupResource resource, ObjectNode object) {
        return resource.equals(PodAdmission.PODS) && PodUsage.isOverdue(object, now)
                ? Map.of("count/" + resource, BigDecimal.ONE)
                : ResourceUsage.of(resource, object, objects);
    }

    /// Leaves the number of a resource's objects as it is in the status, because they can't be
    /// listed.
    ///
    /// @return false if they may count for more than their number
    public boolean skip(GroupResource resource) {
        if (OF_MANY_NAMES.contains(resource) || resource.equals(DeviceUsage.CLAIMS)) {
            return false;
        }
        String count = "count/" + resource;
        for (String name :
                resource.group().isEmpty() ? List.of(count, resource.resource()) : List.of(count)) {
            JsonNode before = quota.path("status").path("used").path(name);
            if (before.isMissingNode()) {
                used.remove(name);
            } else {
                used.replace(name, Quantity.amountOrZero(before));
            }
        }
        return true;
    }

    /// Whether the status lacks the usage of a limit.
    public boolean isFirst() {
        JsonNode charged = quota.path("status").path("used");
        return !used.keySet().stream().allMatch(charged::has);
    }

    /// Whether less was counted of some resource than the status has.
    public boolean isBelowCharged() {
        JsonNode charged = quota.path("status").path("used");
        return used.entrySet().stream()
                .anyMatch(each ->
                        Quantity.amountOrZero(charged.path(each.getKey()))
                                        .compareTo(each.getValue())
                                > 0);
    }

    /// Keeps the charged amounts that are greater than the counted ones.
    ///
    /// @return whether there is any
    public boolean keepCharged() {
        JsonNode charged = quota.path("status").path("used");
        boolean kept = false;
        for (Map.Entry<String, BigDecimal> each : used.entrySet()) {
            BigDecimal before = Quantity.amountOrZero(charged.path(each.getKey()));
            if (before.compareTo(each.getValue()) > 0) {
                each.setValue(before);
                kept = true;
            }
        }
        return kept;
    }

    /// Sets the status: the limits, and how much of them is used.
    public void write() {
        ObjectNode status = quota.withObjectProperty("status");
        if (used.isEmpty()) {
            status.removeAll();
            return;
        }
        status.set("hard", spec.path("hard").deepCopy());
        ObjectNode shown = status.putObject("used");
        used.forEach((name, amount) ->
                shown.put(
                        name,
                        ResourceAmounts.text(amount, spec.path("hard").path(name).asText(""))));
    }
}
