package io.leme.controllers.autoscaling;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The `target` of a resource metric.
sealed interface UsageTarget {
    static UsageTarget of(JsonNode target, PodResource resource, List<KubeObject> pods)
            throws MetricUnavailableException {
        Optional<Long> average = MetricServers.millis(target.path("averageValue").asText());
        if (average.isPresent()) {
            return new AverageValue(average.get());
        }
        Map<KubeObject, Long> requests = new HashMap<>();
        for (KubeObject pod : pods) {
            requests.put(pod, resource.request(pod));
        }
        return new Utilization(target.path("averageUtilization").asInt(), requests);
    }

    /// The usage of these pods divided by the target.
    double ratio(Map<KubeObject, Long> usage);

    /// The usage assumed for a pod without a sample before a scale-down.
    long assumedUsage(KubeObject pod);

    static long average(Map<KubeObject, Long> usage) {
        return (long) (sum(usage) / usage.size());
    }

    private static double sum(Map<KubeObject, Long> usage) {
        return usage.values().stream().mapToDouble(Long::doubleValue).sum();
    }

    /// An amount for each pod.
    record AverageValue(long millis) implements UsageTarget {
        @Override
        public double ratio(Map<KubeObject, Long> usage) {
            return (double) average(usage) / millis;
        }

        @Override
        public long assumedUsage(KubeObject pod) {
            return millis;
        }
    }

    /// A percentage of what the pods request.
    record Utilization(int percent, Map<KubeObject, Long> requests) implements UsageTarget {
        @Override
        public double ratio(Map<KubeObject, Long> usage) {
            return (double) percentOf(usage) / percent;
        }

        @Override
        public long assumedUsage(KubeObject pod) {
            return (long) (requested(List.of(pod)) * Math.max(100, percent) / 100);
        }

        int percentOf(Map<KubeObject, Long> usage) {
            return (int) (sum(usage) * 100 / requested(usage.keySet()));
        }

        double requested(Collection<KubeObject> pods) {
            return pods.stream().mapToDouble(pod -> requests.getOrDefault(pod, 0L)).sum();
        }
    }
}
