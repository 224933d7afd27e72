package io.leme.simulation.metric;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.autoscaling.AutoscalerController;
import io.leme.controllers.autoscaling.MetricServers;
import io.leme.controllers.autoscaling.MetricSource;
import io.leme.controllers.autoscaling.MetricUnavailableException;
import io.leme.controllers.autoscaling.MetricUnavailableException.NoServerException;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Gives autoscalers the usage of simulated pods, and metrics from annotations. An annotation has
/// precedence over a metrics server.
public final class AnnotatedMetrics implements MetricSource {
    private final ApiClient client;
    private final MetricServers servers;

    private AnnotatedMetrics(ControllerContext context) {
        this.client = context.administrator("system:metrics-simulation");
        this.servers = new MetricServers(context.gateway().aggregated());
    }

    /// Registers the autoscaler with these metrics, and wakes it when annotations change.
    public static void register(ControllerContext context) {
        Controller controller =
                AutoscalerController.register(context, new AnnotatedMetrics(context));
        Informer autoscalers = context.informer(ApiKind.AUTOSCALER);
        controller.watch(autoscalers, AnnotatedMetrics::affectsAnnotations);
        for (Informer workloads : context.scalableWorkloads()) {
            controller.watchRelated(workloads, change -> scalers(autoscalers, change));
        }
        // These are the objects that usually have `Object` and `External` metrics.
        for (Informer described : context.informers(ApiKind.NAMESPACE, ApiKind.SERVICE)) {
            controller.watchRelated(described, change -> readers(autoscalers, change));
        }
    }

    private static List<KubeObject> scalers(Informer autoscalers, InformerEvent change) {
        if (!affectsAnnotations(change)) {
            return List.of();
        }
        String name = change.object().name();
        return autoscalers.in(change.object().namespace()).stream()
                .filter(each -> targetName(each).equals(name))
                .toList();
    }

    private static List<KubeObject> readers(Informer autoscalers, InformerEvent change) {
        KubeObject object = change.object();
        return affectsAnnotations(change) && change.anyState(MetricAnnotation::isOn)
                ? autoscalers.in(object.namespace().isEmpty() ? object.name() : object.namespace())
                : List.of();
    }

    private static boolean affectsAnnotations(InformerEvent change) {
        return change.affects(object -> object.metadata().path("annotations"));
    }

    private static String targetName(KubeObject autoscaler) {
        return autoscaler.spec().at("/scaleTargetRef/name").asText();
    }

    @Override
    public boolean lags() {
        return false;
    }

    @Override
    public List<KubeObject> usage(String namespace, LabelSelector pods) {
        return client.list(ApiKind.POD_METRICS, namespace, pods);
    }

    @Override
    public Map<String, Long> ofPods(
            KubeObject autoscaler,
            JsonNode metric,
            ApiKind target,
            LabelSelector selector,
            List<KubeObject> pods)
            throws MetricUnavailableException {
        var own = MetricAnnotation.own(metric.path("name").asText());
        var total = MetricAnnotation.total(metric.path("name").asText());
        Map<String, Long> values = new HashMap<>();
        for (KubeObject pod : pods) {
            own.of(pod).ifPresent(value -> values.put(pod.name(), value));
        }
        Optional<Long> shared = read(total, autoscaler, target, targetName(autoscaler));
        if (shared.isPresent()) {
            List<KubeObject> ready =
                    pods.stream()
                            .filter(pod -> pod.asPod().isActive() && pod.asPod().isReady())
                            .toList();
            ready.forEach(pod -> values.merge(pod.name(), shared.get() / ready.size(), Long::sum));
            if (values.isEmpty()) {
                throw new MetricUnavailableException("no metrics returned from custom metrics API");
            }
        }
        try {
            return values.isEmpty()
                    ? servers.ofPods(autoscaler, metric, target, selector, pods)
                    : values;
        } catch (NoServerException failure) {
            throw missing(
                    failure, own.key() + " on the pods, or " + total.key() + " on the target");
        }
    }

    @Override
    public long ofObject(KubeObject autoscaler, JsonNode metric, ApiKind kind, String name)
            throws MetricUnavailableException {
        var own = MetricAnnotation.own(metric.path("name").asText());
        Optional<Long> value = read(own, autoscaler, kind, name);
        try {
            return value.isPresent()
                    ? value.get()
                    : servers.ofObject(autoscaler, metric, kind, name);
        } catch (NoServerException failure) {
            throw missing(failure, own.key() + " on the object");
        }
    }

    @Override
    public long external(KubeObject autoscaler, JsonNode metric) throws MetricUnavailableException {
        var own = MetricAnnotation.own(metric.path("name").asText());
        Optional<Long> value = own.of(autoscaler);
        if (value.isEmpty()) {
            value = read(own, autoscaler, ApiKind.NAMESPACE, "");
        }
        try {
            return value.isPresent() ? value.get() : servers.external(autoscaler, metric);
        } catch (NoServerException failure) {
            throw missing(failure, own.key() + " on the autoscaler or its namespace");
        }
    }

    /// As in Kubernetes, an autoscaler can name no namespace but its own.
    private Optional<Long> read(
            MetricAnnotation annotation, KubeObject autoscaler, ApiKind kind, String name)
            throws MetricUnavailableException {
        NamespacedName key =
                kind.equals(ApiKind.NAMESPACE)
                        ? new NamespacedName("", autoscaler.namespace())
                        : new NamespacedName(autoscaler.namespace(), name);
        Optional<KubeObject> object;
        try {
            object = client.find(kind, key);
        } catch (ApiException _) {
            // A kind that can't be read, such as an aggregated one, may still have metrics.
            return Optional.empty();
        }
        return object.isPresent() ? annotation.of(object.get()) : Optional.empty();
    }

    private static MetricUnavailableException missing(
            NoServerException failure, String annotation) {
        return new MetricUnavailableException(
                failure.getMessage() + ", and there is no annotation " + annotation);
    }
}
