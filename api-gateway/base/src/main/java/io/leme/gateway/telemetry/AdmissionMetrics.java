package io.leme.gateway.telemetry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/// The metrics of admission webhooks and of Pod Security, with the names and labels of
/// kube-apiserver. Thread-safe.
public final class AdmissionMetrics {
    /// Further webhooks share the name `other`, because the series of deleted ones stay.
    private static final int MAX_WEBHOOKS = 500;

    private static final String WEBHOOK = "apiserver_admission_webhook_";
    private static final int MAX_CODE = 600;
    private static final Duration[] BUCKETS =
            LongStream.of(5, 25, 100, 500, 1000, 2500, 10_000, 25_000)
                    .mapToObj(Duration::ofMillis)
                    .toArray(Duration[]::new);

    private final LongSupplier nanoTime;
    private final MeterRegistry registry;
    private final Set<String> webhooks = ConcurrentHashMap.newKeySet();
    private final Map<Tags, AtomicLong> rejections = new ConcurrentHashMap<>();
    private final Map<Tags, AtomicLong> openFailures = new ConcurrentHashMap<>();
    private final Map<PodEvaluation, Counter> evaluations = new ConcurrentHashMap<>();

    /// How the call of a webhook has ended.
    public enum Outcome {
        ALLOWED(""),
        FAILED_OPEN(""),
        REFUSED("no_error"),
        FAILED_CLOSED("calling_webhook_error"),
        INTERNAL_ERROR("apiserver_internal_error");

        /// Empty if the request goes on.
        private final String errorType;

        Outcome(String errorType) {
            this.errorType = errorType;
        }
    }

    /// @param type `admit` or `validating`
    /// @param operation such as `CREATE`
    public record WebhookLabels(String name, String type, String operation) {}

    /// @param operation `create` or `update`
    /// @param resource `pod` or `controller`
    public record PodRequest(String operation, String resource, String subresource) {
        private Tags tags() {
            return Tags.of(
                    "request_operation",
                    operation,
                    "resource",
                    resource,
                    "subresource",
                    subresource);
        }
    }

    /// @param version `latest`, `future`, or one such as `v1.35`
    /// @param mode `enforce`, `audit` or `warn`
    public record PodEvaluation(
            PodRequest request, boolean allowed, String level, String version, String mode) {}

    /// @param scraped with which these are scraped
    public AdmissionMetrics(RequestMetrics scraped) {
        this.nanoTime = scraped.nanoClock();
        this.registry = scraped.registry();
    }

    /// The time by which callers measure what they record.
    public long nanoTime() {
        return nanoTime.getAsLong();
    }

    /// @param code the HTTP status of the refusal or the failure; 200 if the request is allowed
    public void webhookCalled(WebhookLabels webhook, Outcome outcome, int code, Duration took) {
        if (webhooks.size() < MAX_WEBHOOKS) {
            webhooks.add(webhook.name());
        }
        Tags named =
                Tags.of(
                        "name",
                        webhooks.contains(webhook.name()) ? webhook.name() : "other",
                        "type",
                        webhook.type());
        Tags call = named.and("operation", webhook.operation());
        boolean rejected = !outcome.errorType.isEmpty();
        Tags decided = call.and("rejected", Boolean.toString(rejected));
        String status = Integer.toString(Math.min(code, MAX_CODE));
        registry.counter(WEBHOOK + "request", decided.and("code", status)).increment();
        Timer.builder(WEBHOOK + "admission_duration")
                .tags(decided)
                .serviceLevelObjectives(BUCKETS)
                .register(registry)
                .record(took);
        if (rejected) {
            count(
                    "rejection_count",
                    call.and("error_type", outcome.errorType, "rejection_code", status),
                    rejections);
        } else if (outcome == Outcome.FAILED_OPEN) {
            count("fail_open_count", named, openFailures);
        }
    }

    /// Counts with a gauge, because the name of a counter would end in `_total`.
    private void count(String name, Tags tags, Map<Tags, AtomicLong> counts) {
        counts.computeIfAbsent(
                        tags,
                        _ -> {
                            var count = new AtomicLong();
                            var _ =
                                    Gauge.builder(WEBHOOK + name, count, AtomicLong::get)
                                            .tags(tags)
                                            .register(registry);
                            return count;
                        })
                .incrementAndGet();
    }

    public void podEvaluated(PodEvaluation evaluation) {
        Counter known = evaluations.get(evaluation);
        (known == null ? evaluations.computeIfAbsent(evaluation, this::counter) : known)
                .increment();
    }

    private Counter counter(PodEvaluation evaluation) {
        return registry.counter(
                "pod_security_evaluations",
                evaluation
                        .request()
                        .tags()
                        .and("decision", evaluation.allowed() ? "allow" : "deny")
                        .and("policy_level", evaluation.level())
                        .and("policy_version", evaluation.version())
                        .and("mode", evaluation.mode()));
    }

    public void podExempted(PodRequest request) {
        registry.counter("pod_security_exemptions", request.tags()).increment();
    }

    /// @param fatal whether the pod could not be evaluated at all
    public void podFailed(PodRequest request, boolean fatal) {
        registry.counter(
                        "pod_security_errors", request.tags().and("fatal", Boolean.toString(fatal)))
                .increment();
    }
}
