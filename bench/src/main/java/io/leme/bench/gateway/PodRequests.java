package io.leme.bench.gateway;

import io.netty.handler.codec.http.HttpMethod;
import java.util.concurrent.atomic.AtomicLong;

/// Requests for the pods of one namespace. Pods are numbered in the order of their creation, across
/// all loads.
public final class PodRequests {
    /// Prime, so that consecutive requests are for pods that are far apart in the key space.
    private static final long STRIDE = 7919;

    private final String path;
    private final AtomicLong created = new AtomicLong();
    private final AtomicLong generations = new AtomicLong();

    /// @param path of the pods
    public PodRequests(String path) {
        this.path = path;
    }

    /// The number of pods that were created or are being created.
    long count() {
        return created.get();
    }

    private long existing() {
        if (count() == 0) {
            throw new IllegalStateException("there are no pods yet");
        }
        return count();
    }

    /// Each request creates the next pod.
    public HttpLoad.RequestSource creating() {
        return (connections, slot, number, handler) -> {
            byte[] pod = RequestBodies.pod(created.getAndIncrement(), 0);
            connections.send(slot, HttpMethod.POST, path, pod, handler);
        };
    }

    /// Reads the pods that exist when this method is called.
    public HttpLoad.RequestSource reading() {
        long count = existing();
        return (connections, slot, number, handler) ->
                connections.send(slot, HttpMethod.GET, path(number * STRIDE % count), handler);
    }

    /// Replaces the pods that exist when this method is called.
    public HttpLoad.RequestSource updating() {
        long count = existing();
        return (connections, slot, number, handler) -> {
            long pod = number * STRIDE % count;
            byte[] body = RequestBodies.pod(pod, generations.incrementAndGet());
            connections.send(slot, HttpMethod.PUT, path(pod), body, handler);
        };
    }

    /// Deletes the pod with the number of the request, without waiting for its node.
    HttpLoad.RequestSource deleting() {
        return (connections, slot, number, handler) -> {
            String pod = path(number) + "?gracePeriodSeconds=0";
            connections.send(slot, HttpMethod.DELETE, pod, handler);
        };
    }

    private String path(long pod) {
        return path + "/" + RequestBodies.podName(pod);
    }
}
