package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.StatusEditor;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.gateway.admission.pod.PodUsage;
import io.leme.gateway.admission.pod.ResourceAmounts;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.meta.status.ApiException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Rejects objects that would exceed a quota of their namespace, and charges all others: the usage
/// in the status of the quota is raised before the object is stored, so that two concurrent
/// requests can't both get the last of it. The quota controller lowers it again when it
/// recalculates, and is notified when something was charged that is not stored after all.
///
/// The controller can't tell an object that is still on its way from one that will never be stored.
/// So it writes the namespace's fence key before it lowers a usage, and an object is stored only if
/// that key was not written after its charge.
///
/// New objects of all kinds are charged, services, claims and resized pods whose usage grows, and
/// pods that enter the scope `Terminating`. Any object that grows is charged for [ObjectBytes].
public final class ResourceQuotaAdmission implements AdmissionPlugin {
    public static final GroupVersionResource QUOTAS =
            new GroupVersionResource("", "v1", "resourcequotas");

    private static final Set<GroupResource> CHARGED_ON_UPDATE =
            Set.of(ResourceUsage.SERVICES, ResourceUsage.CLAIMS);

    /// Events count only for [ObjectBytes].
    private static final Set<GroupResource> EVENTS =
            Set.of(new GroupResource("", "events"), new GroupResource("events.k8s.io", "events"));

    private final ObjectLookup objects;
    private final StatusEditor statuses;
    private final Consumer<String> recount;
    private final UnaryOperator<String> fenceKey;
    private final LimitedResources limits;

    /// @param recount schedules the recalculation of a namespace
    /// @param fenceKey of a namespace
    /// @param limits what needs a quota
    public ResourceQuotaAdmission(
            ObjectLookup objects,
            StatusEditor statuses,
            Consumer<String> recount,
            UnaryOperator<String> fenceKey,
            LimitedResources limits) {
        this.limits = limits;
        this.objects = objects;
        this.statuses = statuses;
        this.recount = recount;
        this.fenceKey = fenceKey;
    }

    @Override
    public List<WriteGuard> reserve(AdmissionRequest request) {
        GroupResource resource = request.resource().groupResource();
        ObjectNode object = request.object();
        if (object == null || request.namespace().isEmpty()) {
            return List.of();
        }
        List<ObjectNode> all = objects.all(QUOTAS, request.namespace());
        Predicate<ObjectNode> applies =
                quota ->
                        isCounted(request)
                                && QuotaScope.matches(quota.path("spec"), resource, object);
        if (!limits.isEmpty()
                && isCounted(request)
                && grows(request, object, all.stream().filter(applies).toList())) {
            limits.requireQuotas(request, object, ResourceUsage.of(resource, object, objects), all);
        }
        List<Long> charges = new ArrayList<>();
        try {
            for (ObjectNode quota :
                    all.stream()
                            .sorted(Comparator.comparing(ResourceQuotaAdmission::name))
                            .toList()) {
                Map<String, BigDecimal> wanted = new TreeMap<>();
                if (applies.test(quota)) {
                    wanted.putAll(growth(request, object, quota));
                    requireSpecifiedResources(request, object, quota);
                }
                if (limited(quota).contains(ObjectBytes.NAME)) {
                    wanted.put(
                            ObjectBytes.NAME,
                            BigDecimal.valueOf(ObjectBytes.growth(request, object)));
                }
                charge(request, quota, wanted).ifPresent(charges::add);
            }
        } catch (ApiException refused) {
            if (!charges.isEmpty()) {
                writeAbandoned(request);
            }
            throw refused;
        }
        return charges.isEmpty()
                ? List.of()
                : List.of(
                        WriteGuard.notWrittenAfter(
                                fenceKey.apply(request.namespace()), charges.getFirst()));
    }

    /// Whether the object uses more of anything, or enters the scope of one of the quotas.
    private boolean grows(AdmissionRequest request, ObjectNode object, List<ObjectNode> quotas) {
        ObjectNode withoutScopes = object.objectNode();
        return Stream.concat(Stream.of(withoutScopes), quotas.stream())
                .flatMap(quota -> growth(request, object, quota).values().stream())
                .anyMatch(amount -> amount.signum() > 0);
    }

    /// How much more of a quota the object uses. One that enters its scope has used nothing.
    private Map<String, BigDecimal> growth(
            AdmissionRequest request, ObjectNode object, ObjectNode quota) {
        GroupResource resource = request.resource().groupResource();
        ObjectNode old = request.oldObject();
        boolean counted = old != null && QuotaScope.matches(quota.path("spec"), resource, old);
        Map<String, BigDecimal> before = ResourceUsage.of(resource, counted ? old : null, objects);
        ObjectNode wanted =
                PodAdmission.isResize(request) ? PodUsage.withResizeGranted(object) : object;
        Map<String, BigDecimal> growth = ResourceUsage.of(resource, wanted, objects);
        growth.replaceAll((name, now) -> now.subtract(amount(before, name)).max(BigDecimal.ZERO));
        return growth;
    }

    @Override
    public void writeAbandoned(AdmissionRequest request) {
        if (!request.namespace().isEmpty() && !request.dryRun()) {
            recount.accept(request.namespace());
        }
    }

    /// Whether a request may use more of a resource that Kubernetes has.
    private static boolean isCounted(AdmissionRequest request) {
        GroupResource resource = request.resource().groupResource();
        boolean written =
                request.subresource().isEmpty()
                        && (request.operation() == AdmissionRequest.Operation.CREATE
                                || CHARGED_ON_UPDATE.contains(resource)
                                || setsDeadline(request));
        return (written && !EVENTS.contains(resource)) || PodAdmission.isResize(request);
    }

    private static boolean setsDeadline(AdmissionRequest request) {
        ObjectNode pod = request.object();
        ObjectNode old = request.oldObject();
        String deadline = "/spec/activeDeadlineSeconds";
        return pod != null
                && old != null
                && PodAdmission.isAbout(request)
                && pod.at(deadline).isNumber() != old.at(deadline).isNumber();
    }

    /// A limit holds from when it is in the `spec` until it has left the status.
    private static Set<String> limited(ObjectNode quota) {
        Set<String> names = names(quota.path("spec").path("hard"));
        names.addAll(names(quota.path("status").path("hard")));
        return names;
    }

    /// @return the revision of the charge; empty if nothing was written
    private OptionalLong charge(
            AdmissionRequest request, ObjectNode quota, Map<String, BigDecimal> wanted) {
        if (limited(quota).stream().allMatch(name -> isZero(wanted, name))) {
            return OptionalLong.empty();
        }
        if (request.dryRun()) {
            add(request, quota.deepCopy(), wanted);
            return OptionalLong.empty();
        }
        return statuses.edit(
                QUOTAS,
                new NamespacedName(request.namespace(), name(quota)),
                newest -> add(request, newest, wanted));
    }

    private static boolean isZero(Map<String, BigDecimal> amounts, String name) {
        return amounts.getOrDefault(name, BigDecimal.ZERO).signum() == 0;
    }

    /// A pod whose containers do not specify the limited resources can't be counted.
    private static void requireSpecifiedResources(
            AdmissionRequest request, ObjectNode object, ObjectNode quota) {
        if (!request.resource().groupResource().equals(PodAdmission.PODS)) {
            return;
        }
        List<String> unspecified = PodUsage.unspecified(object.path("spec"), limited(quota));
        if (!unspecified.isEmpty()) {
            throw request.forbidden(
                    "failed quota: %s: must specify %s"
                            .formatted(name(quota), String.join("; ", unspecified)));
        }
    }

    /// Adds to the usage, or rejects the request.
    private static void add(
            AdmissionRequest request, ObjectNode quota, Map<String, BigDecimal> wanted) {
        Set<String> limited = limited(quota);
        limited.retainAll(wanted.keySet());
        JsonNode hard = quota.path("status").path("hard");
        ObjectNode used = quota.withObjectProperty("status").withObjectProperty("used");
        List<String> unknown =
                limited.stream().filter(name -> !hard.has(name) || !used.has(name)).toList();
        if (!unknown.isEmpty()) {
            throw request.forbidden(
                    "status unknown for quota: %s, resources: %s"
                            .formatted(name(quota), String.join(",", unknown)));
        }
        Set<String> exceeded = new TreeSet<>();
        Map<String, String> sums = new TreeMap<>();
        for (String name : limited) {
            BigDecimal sum = Quantity.amountOrZero(used.path(name)).add(amount(wanted, name));
            sums.put(name, ResourceAmounts.text(sum, hard.path(name).asText("")));
            BigDecimal limit = Quantity.amountOrZero(hard.path(name));
            BigDecimal ceiling =
                    name.equals(ObjectBytes.NAME) ? ObjectBytes.ceiling(request, limit) : limit;
            if (sum.compareTo(ceiling) > 0 && !isZero(wanted, name)) {
                exceeded.add(name);
            }
        }
        if (!exceeded.isEmpty()) {
            throw request.forbidden(exceeding(quota, exceeded, wanted));
        }
        sums.forEach(used::put);
    }

    private static String exceeding(
            ObjectNode quota, Set<String> exceeded, Map<String, BigDecimal> wanted) {
        JsonNode hard = quota.path("status").path("hard");
        JsonNode used = quota.path("status").path("used");
        var asked = new StringJoiner(",");
        var had = new StringJoiner(",");
        var most = new StringJoiner(",");
        for (String name : exceeded) {
            String limit = hard.path(name).asText("");
            asked.add(name + "=" + ResourceAmounts.text(amount(wanted, name), limit));
            had.add(name + "=" + used.path(name).asText(""));
            most.add(name + "=" + limit);
        }
        return "exceeded quota: %s, requested: %s, used: %s, limited: %s"
                .formatted(name(quota), asked, had, most);
    }

    private static BigDecimal amount(Map<String, BigDecimal> amounts, String name) {
        return amounts.getOrDefault(name, BigDecimal.ZERO);
    }

    private static Set<String> names(JsonNode amounts) {
        Set<String> names = new TreeSet<>();
        amounts.fieldNames().forEachRemaining(names::add);
        return names;
    }

    private static String name(ObjectNode quota) {
        return quota.path("metadata").path("name").asText("");
    }
}
