package io.leme.controllers;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.meta.selector.LabelSelector;
import java.util.Optional;
import java.util.function.Consumer;

/// A transport that shows each request about one object to a check first.
record InterceptedTransport(ApiTransport next, Consumer<ApiRequest> check) implements ApiTransport {
    @Override
    public ObjectNode send(ApiRequest request) {
        check.accept(request);
        return next.send(request);
    }

    @Override
    public Listing list(ApiKind kind, String namespace, LabelSelector selector) {
        return next.list(kind, namespace, selector);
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
