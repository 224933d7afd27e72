package io.leme.bench.gateway;

import io.leme.testbed.body.RequestBodies;
import io.leme.testbed.http.HttpLoad;
import io.leme.testbed.http.OutgoingRequest;
import io.netty.handler.codec.http.HttpMethod;
import java.util.concurrent.atomic.AtomicLong;

/// Requests for the pods of one namespace. Pods are numbered in the order of their creation, across
/// all loads.
final class PodRequests {
    /// Prime, so that consecutive requests are for pods that are far apart in the key space.
    private static final long STRIDE = 7919;

    private final String path;
    private final AtomicLong created = new AtomicLong();
    private final AtomicLong generations = new AtomicLong();

    /// @param path of the pods
    PodRequests(String path) {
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
    HttpLoad.RequestSource creating() {
        return (_, _) ->
                OutgoingRequest.of(
                        HttpMethod.POST, path, RequestBodies.pod(created.getAndIncrement(), 0));
    }

    /// Reads the pods that exist when this method is called.
    HttpLoad.RequestSource reading() {
        long count = existing();
        return (_, number) -> OutgoingRequest.get(path(number * STRIDE % count));
    }

    /// Replaces the pods that exist when this method is called.
    HttpLoad.RequestSource updating() {
        long count = existing();
        return (_, number) -> {
            long pod = number * STRIDE % count;
            byte[] body = RequestBodies.pod(pod, generations.incrementAndGet());
            return OutgoingRequest.of(HttpMethod.PUT, path(pod), body);
        };
    }

    /// Does not wait for the pod's node.
    OutgoingRequest delete(long pod) {
        return OutgoingRequest.delete(path(pod) + "?gracePeriodSeconds=0");
    }

    private String path(long pod) {
        return path + "/" + RequestBodies.podName(pod);
    }
}
