package io.leme.controllers.autoscaling;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.selector.LabelSelector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A transport that answers lists of PodMetrics with the usage that a test has set.
///
/// @param usage of the container `app`, by the name of the pod
record FixedPodMetrics(ApiTransport next, Map<String, ObjectNode> usage) implements ApiTransport {
    @Override
    public Listing list(ApiKind kind, String namespace, LabelSelector selector) {
        List<KubeObject> items = new ArrayList<>();
        usage.forEach((pod, amounts) -> {
            ObjectNode metrics = kind.newObject(namespace, pod);
            metrics.putArray("containers").addObject().put("name", "app").set("usage", amounts);
            items.add(new KubeObject(kind, metrics));
        });
        return new Listing(items, List.of(), 0);
    }

    @Override
    public ObjectNode send(ApiRequest request) {
        return next.send(request);
    }

    @Override
    public void watch(ApiKind kind, long resourceVersion, WatchListener listener)
            throws InterruptedException {
        next.watch(kind, resourceVersion, listener);
    }

    @Override
    public Optional<ApiKind> discover(String apiVersion, String kind) {
        return next.discover(apiVersion, kind);
    }
}
