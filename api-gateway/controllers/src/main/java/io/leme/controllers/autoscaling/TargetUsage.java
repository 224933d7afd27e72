package io.leme.controllers.autoscaling;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.common.syntax.GoDuration;
import io.leme.controllers.informer.ApiFields;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.view.ConditionStatus;
import io.leme.machinery.view.PodPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The PodMetrics of a target's pods. They are read once, when the first metric needs them.
final class TargetUsage {
    private static final String NO_SAMPLES =
            "did not receive metrics for targeted pods (pods might be unready)";
    static final String NO_PODS = "no pods returned by selector while calculating replica count";

    /// For this long after its start, the CPU usage of a pod may be that of its start-up.
    private static final Duration CPU_INITIALIZATION = Duration.ofMinutes(5);

    /// An unready pod whose condition `Ready` last changed within this time after its start is
    /// taken to have never been ready.
    private static final Duration INITIAL_READINESS = Duration.ofSeconds(30);

    private final Supplier<List<KubeObject>> source;
    private final Map<String, KubeObject> byPod = new HashMap<>();

    /// The pods that count for a metric.
    ///
    /// @param measured the usage of the pods with a valid sample
    /// @param unready the pods that are still starting
    /// @param missing the other pods without a sample
    record Samples(
            Map<KubeObject, Long> measured, List<KubeObject> unready, List<KubeObject> missing) {
        /// @param starting whether the sample of a pod is that of its start-up
        static Samples of(
                List<KubeObject> pods,
                Function<KubeObject, Optional<Long>> usage,
                Predicate<KubeObject> starting)
                throws MetricUnavailableException {
            var samples = new Samples(new LinkedHashMap<>(), new ArrayList<>(), new ArrayList<>());
            pods.stream()
                    .filter(pod -> !pod.isTerminating() && !pod.asPod().is(PodPhase.FAILED))
                    .forEach(pod -> samples.add(pod, usage.apply(pod), starting));
            if (samples.measured().isEmpty()) {
                throw new MetricUnavailableException(pods.isEmpty() ? NO_PODS : NO_SAMPLES);
            }
            return samples;
        }

        private void add(KubeObject pod, Optional<Long> usage, Predicate<KubeObject> starting) {
            if (pod.asPod().is(PodPhase.PENDING)) {
                unready.add(pod);
            } else if (usage.isEmpty()) {
                missing.add(pod);
            } else if (starting.test(pod)) {
                unready.add(pod);
            } else {
                measured.put(pod, usage.get());
            }
        }
    }

    TargetUsage(Supplier<List<KubeObject>> source) {
        this.source = source;
    }

    Samples of(PodResource resource, List<KubeObject> pods, Instant now)
            throws MetricUnavailableException {
        if (byPod.isEmpty()) {
            read(resource);
        }
        return Samples.of(
                pods,
                pod -> metricsOf(pod).flatMap(resource::usage),
                pod ->
                        resource.name().equals("cpu")
                                && showsStartUp(pod, metricsOf(pod).orElseThrow().tree(), now));
    }

    private Optional<KubeObject> metricsOf(KubeObject pod) {
        return Optional.ofNullable(byPod.get(pod.name()));
    }

    private void read(PodResource resource) throws MetricUnavailableException {
        String prefix = "unable to get metrics for resource " + resource.name() + ": ";
        try {
            source.get().forEach(metrics -> byPod.put(metrics.name(), metrics));
        } catch (ApiException failure) {
            throw new MetricUnavailableException(
                    prefix
                            + "unable to fetch metrics from resource metrics API: "
                            + failure.getMessage());
        }
        if (byPod.isEmpty()) {
            throw new MetricUnavailableException(
                    prefix + "no metrics returned from resource metrics API");
        }
    }

    private static boolean showsStartUp(KubeObject pod, JsonNode metrics, Instant now) {
        Instant started = pod.asPod().startTime().orElse(null);
        Instant changed = pod.asPod().ready().since().orElse(null);
        if (started == null || changed == null) {
            return true;
        }
        boolean unready = pod.asPod().ready().is(ConditionStatus.FALSE);
        // A start far in the future was written by a wrong clock, and would never be over.
        if (started.until(now).abs().compareTo(CPU_INITIALIZATION) >= 0) {
            return unready && changed.isBefore(started.plus(INITIAL_READINESS));
        }
        Instant sampleEnd = ApiFields.time(metrics.path("timestamp")).orElse(now);
        Duration window = GoDuration.parse(metrics.path("window").asText()).orElse(Duration.ZERO);
        return unready || sampleEnd.minus(window).isBefore(changed);
    }
}
