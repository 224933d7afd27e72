package io.leme.gateway.history.store;

import static io.leme.gateway.history.HistoryGroup.column;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.StoreException;
import io.leme.common.time.HumanTime;
import io.leme.gateway.history.HistoryCaller;
import io.leme.gateway.history.HistoryGroup;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceList;
import io.leme.gateway.registry.TableColumn;
import io.leme.gateway.registry.computed.ComputedResource;
import io.leme.gateway.telemetry.CallTimes;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.StatusReason;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The resource `stores`. Its subresource and the parameter `recent` need the request, which
/// [StoresHandler] adds.
public final class StoreResource implements Resource {
    static final String PLURAL = "stores";
    static final String TOP = "top";
    private static final String KIND = "Store";

    private final StoreSources sources;
    private final Resource objects;
    private final String since;
    private final Map<ServedStore, RecentReadings> recent;
    private final AtomicLong dueNanos;
    private final @Nullable Exchange exchange;

    public StoreResource(StoreSources sources) {
        this.sources = sources;
        this.exchange = null;
        this.since = HumanTime.format(sources.clock().instant(), ZoneOffset.UTC);
        this.recent =
                sources.stores().stream()
                        .collect(Collectors.toMap(store -> store, _ -> new RecentReadings()));
        this.dueNanos = new AtomicLong(sources.nanoTime().getAsLong());
        this.objects = new ComputedResource(describe(), this::objects, sources.nanoTime());
        sample();
    }

    private StoreResource(StoreResource unbound, Exchange exchange) {
        this.sources = unbound.sources;
        this.since = unbound.since;
        this.recent = unbound.recent;
        this.dueNanos = unbound.dueNanos;
        this.objects =
                new ComputedResource(unbound.definition(), this::objects, sources.nanoTime());
        this.exchange = exchange;
    }

    /// The same resource for one request.
    StoreResource boundTo(Exchange request) {
        return new StoreResource(this, request);
    }

    private static ResourceDefinition describe() {
        return HistoryGroup.describe(PLURAL, KIND)
                .verbs("get", "list")
                .subresource(
                        new ResourceDefinition.Subresource(
                                TOP, HistoryGroup.VERSION.kind(TopDocument.KIND), List.of("get")))
                .columns(
                        TableColumn.NAME,
                        TableColumn.number(
                                "Members",
                                "The number of members.",
                                store -> store.path("members").size()),
                        column("Leader", "The id of the member that leads.", "leader"),
                        column("Revision", "The revision of the last write.", "revision"),
                        column("Bytes", "The size of a member's state on disk.", "sizeBytes"))
                .build();
    }

    @Override
    public ResourceDefinition definition() {
        return objects.definition();
    }

    @Override
    public ResourceList list(String namespace, ListOptions options) {
        return objects.list(namespace, options);
    }

    @Override
    public ApiObject get(NamespacedName name, String resourceVersion) {
        return objects.get(name, resourceVersion);
    }

    @Override
    public ApiObject get(NamespacedName name, String subresource, String resourceVersion) {
        if (subresource.isEmpty()) {
            return get(name, resourceVersion);
        }
        if (exchange == null) {
            throw ApiErrors.of(StatusReason.FORBIDDEN, "stores/top is served only over HTTPS");
        }
        ServedStore store =
                sources.stores().stream()
                        .filter(each -> each.name().equals(name.name()))
                        .findFirst()
                        .orElseThrow(() ->
                                ApiErrors.notFound(
                                        definition().resource().groupResource(), name.name()));
        return ApiObject.own(top(store, exchange), 0);
    }

    private ObjectNode top(ServedStore store, Exchange request) {
        var options = TopRequestOptions.parse(request.request().query(), sources.root());
        String prefix = options.grouping().prefix();
        var visible =
                new VisiblePrefixes(
                        TopRequestOptions.key(sources.root()),
                        sources.catalog().get(),
                        new HistoryCaller(request)::mayList);
        var top = new TopDocument(store.name(), options);
        try {
            StoreLoad all = StoreLoad.read(store.client().top(), options);
            top.addStore(
                    new StoreLoad(
                            visible.of(all.traffic(), prefix),
                            all.space().map(usage -> visible.of(usage, prefix)),
                            all.missingMembers()));
        } catch (StoreException failure) {
            top.warn(
                    failure.code() == ErrorCode.UNIMPLEMENTED
                            ? "the store does not count its load: it is etcd, or an older release"
                            : "the store did not report its load: " + failure.text());
        }
        top.addGateway(visible.of(store.meter().read(options.grouping()), prefix));
        if (prefix.equals(TopRequestOptions.key(sources.root()))) {
            top.addNamespaces(namespaceBytes(store, new HistoryCaller(request)));
        }
        return top.json();
    }

    /// Sums the resources of a store that the caller may list in all namespaces.
    private Map<String, Long> namespaceBytes(ServedStore store, HistoryCaller caller) {
        Map<String, Long> sums = new HashMap<>();
        sources.usage()
                .get()
                .forEach((resource, usage) -> {
                    if (!usage.isEmpty()
                            && store.holds().test(resource)
                            && caller.mayList(resource, "")) {
                        usage.forEach(
                                (namespace, bytes) -> sums.merge(namespace, bytes, Long::sum));
                    }
                });
        sums.remove("");
        return sums;
    }

    /// Keeps a reading of the counters if one is due. Requests call this, so that an idle gateway
    /// has no timer for it.
    void sample() {
        long due = dueNanos.get();
        long nanos = sources.nanoTime().getAsLong();
        if (nanos - due >= 0
                && dueNanos.compareAndSet(due, nanos + RecentReadings.INTERVAL.toNanos())) {
            recent.forEach((store, readings) -> readings.add(reading(store)));
        }
    }

    private List<ObjectNode> objects() {
        Map<ServedStore, StoreStatus> asked = new LinkedHashMap<>();
        sources.stores().stream()
                .sorted(Comparator.comparing(ServedStore::name))
                .forEach(store -> asked.put(store, new StoreStatus(store.client().maintenance())));
        List<ObjectNode> all = new ArrayList<>();
        asked.forEach((store, status) -> {
            ObjectNode json = HistoryGroup.object(KIND, store.name()).setAll(reading(store));
            status.writeTo(json);
            if (exchange != null && exchange.request().query().flag("recent").orElse(false)) {
                Objects.requireNonNull(recent.get(store))
                        .writeTo(json, store.client().history(), sources.clock().instant());
            }

            all.add(json);
        });
        return all;
    }

    private ObjectNode reading(ServedStore store) {
        ObjectNode json = RecentReadings.at(sources.clock().instant());
        ObjectNode calls = json.putObject("calls").put("since", since);
        ArrayNode bounds = calls.putArray("bucketSeconds");
        IntStream.range(0, CallTimes.BUCKETS)
                .mapToDouble(CallTimes::boundSeconds)
                .forEach(bounds::add);
        write(sources.calls().sum(store.holds(), false), calls.putObject("reads"));
        write(sources.calls().sum(store.holds(), true), calls.putObject("writes"));
        return json;
    }

    private static void write(CallTimes times, ObjectNode json) {
        json.put("count", times.countUpTo(CallTimes.BUCKETS))
                .put("failed", times.failed())
                .put("seconds", times.seconds());
        IntStream.range(0, CallTimes.BUCKETS)
                .mapToLong(times::countUpTo)
                .forEach(json.putArray("buckets")::add);
    }
}
