package io.leme.simulation.informer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// The transport of a component: it tells the informers of its writes, and refuses all requests
/// once the component has stopped or paused, so that a sync that is under way can't write any more.
final class ComponentTransport implements ApiTransport {
    private final ApiTransport next;
    private final Informers informers;
    private final BooleanSupplier stopped;

    ComponentTransport(ApiTransport next, Informers informers, BooleanSupplier stopped) {
        this.next = next;
        this.informers = informers;
        this.stopped = stopped;
    }

    @Override
    public ObjectNode send(ApiRequest request) {
        return informers.send(running(), request);
    }

    @Override
    public Listing list(ApiKind kind, String namespace, LabelSelector selector) {
        return running().list(kind, namespace, selector);
    }

    @Override
    public void watch(ApiKind kind, long resourceVersion, WatchListener listener)
            throws InterruptedException {
        running().watch(kind, resourceVersion, listener);
    }

    @Override
    public Optional<ApiKind> discover(String apiVersion, String kind) {
        return next.discover(apiVersion, kind);
    }

    private ApiTransport running() {
        if (stopped.getAsBoolean()) {
            throw ApiErrors.serviceUnavailable("the component has stopped");
        }
        if (informers.pause().isOn()) {
            throw ApiErrors.serviceUnavailable("the cluster is being reset");
        }
        return next;
    }
}
