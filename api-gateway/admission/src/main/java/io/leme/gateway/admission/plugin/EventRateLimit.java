package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.machinery.meta.GroupKind;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.view.ApiEnum;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/// Limits how often events of the core group are written, with token buckets. As in kube-apiserver,
/// each gateway counts by itself, and `events.k8s.io` is not limited.
public final class EventRateLimit implements AdmissionPlugin {
    private static final GroupKind EVENT = new GroupKind("", "Event");
    private static final double NANOS_PER_SECOND = 1e9;
    private static final List<String> SOURCE_AND_OBJECT =
            List.of(
                    "/source/component",
                    "/source/host",
                    "/involvedObject/kind",
                    "/involvedObject/namespace",
                    "/involvedObject/name",
                    "/involvedObject/uid",
                    "/involvedObject/apiVersion");

    private final List<Buckets> limits;
    private final LongSupplier nanoTime;

    /// What has a bucket of its own.
    public enum Scope implements ApiEnum {
        SERVER,
        NAMESPACE,
        USER,
        SOURCE_AND_OBJECT
    }

    /// @param perSecond tokens that a bucket gains
    /// @param burst tokens that it holds
    /// @param maxBuckets beyond which the one that was not used for the longest time is forgotten
    public record Limit(Scope scope, int perSecond, int burst, int maxBuckets) {}

    /// @param nanoTime a clock
    public EventRateLimit(List<Limit> limits, LongSupplier nanoTime) {
        this.limits = limits.stream().map(Buckets::new).toList();
        this.nanoTime = nanoTime;
    }

    /// An event takes a token of each limit, also if another limit refuses it.
    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode event = request.object();
        if (event == null || request.dryRun() || !request.kind().groupKind().equals(EVENT)) {
            return;
        }
        List<String> reached = new ArrayList<>();
        for (Buckets each : limits) {
            String key = key(each.limit.scope(), request, event);
            if (!each.take(key, nanoTime)) {
                reached.add(
                        "limit reached on type %s for key %s"
                                .formatted(each.limit.scope().text(), key));
            }
        }
        if (!reached.isEmpty()) {
            List<String> texts = reached.stream().distinct().toList();
            throw ApiErrors.of(
                    StatusReason.TOO_MANY_REQUESTS,
                    "Too many requests: " + (texts.size() == 1 ? texts.getFirst() : texts));
        }
    }

    private static String key(Scope scope, AdmissionRequest request, ObjectNode event) {
        return switch (scope) {
            case SERVER -> "";
            case NAMESPACE -> request.namespace();
            case USER -> request.requester().name();
            case SOURCE_AND_OBJECT ->
                    SOURCE_AND_OBJECT.stream()
                            .map(field -> event.at(field).asText(""))
                            .collect(Collectors.joining());
        };
    }

    private record Bucket(double tokens, long atNanos) {}

    /// The buckets of one limit, by the digests of their keys, whose length clients choose.
    private static final class Buckets {
        private final Limit limit;
        private final LinkedHashMap<UUID, Bucket> buckets = new LinkedHashMap<>();

        Buckets(Limit limit) {
            this.limit = limit;
        }

        boolean take(String key, LongSupplier nanoTime) {
            UUID digest = UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8));
            synchronized (buckets) {
                long now = nanoTime.getAsLong();
                Bucket before = buckets.getOrDefault(digest, new Bucket(limit.burst(), now));
                double gained = (now - before.atNanos()) / NANOS_PER_SECOND * limit.perSecond();
                double tokens = Math.min(limit.burst(), before.tokens() + gained);
                buckets.putLast(digest, new Bucket(tokens >= 1 ? tokens - 1 : tokens, now));
                if (buckets.size() > limit.maxBuckets()) {
                    buckets.pollFirstEntry();
                }
                return tokens >= 1;
            }
        }
    }
}
