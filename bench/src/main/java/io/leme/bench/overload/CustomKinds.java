package io.leme.bench.overload;

import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.OutgoingRequest;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;

/// Custom resources with one large object each, whose updates fill the histories of events.
final class CustomKinds {
    private static final String DEFINITIONS =
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final int IN_FLIGHT = 2;

    private final ApiUser user;
    private final int kinds;
    private final AtomicLong generation = new AtomicLong();

    private CustomKinds(ApiUser user, int kinds) {
        this.user = user;
        this.kinds = kinds;
    }

    static CustomKinds create(ApiUser user, int kinds, int objectBytes)
            throws IOException, InterruptedException {
        for (int kind = 0; kind < kinds; kind++) {
            user.call(OutgoingRequest.post(DEFINITIONS, definition(kind)));
        }
        for (int kind = 0; kind < kinds; kind++) {
            user.repeatWhile(404, OutgoingRequest.get(path(kind)));
            String object =
                    """
                    {"apiVersion":"bench.example.com/v1","kind":"Kind%d",\
                    "metadata":{"name":"large"},"spec":{"filler":"%s"}}\
                    """
                            .formatted(kind, "x".repeat(objectBytes));
            user.call(OutgoingRequest.post(path(kind), object));
        }
        return new CustomKinds(user, kinds);
    }

    /// Updates the objects in turn. A small patch costs the driver little, and the server stores
    /// the whole object all the same.
    void update(int timesEach, HttpProtocol protocol, Outcomes outcomes)
            throws IOException, InterruptedException {
        try (HttpConnections connections = user.connect(protocol, Math.min(kinds, IN_FLIGHT))) {
            RequestBatch.start(connections, kinds * timesEach, this::patch, outcomes).await();
        }
    }

    void deleteObjects() throws IOException, InterruptedException {
        for (int kind = 0; kind < kinds; kind++) {
            user.call(OutgoingRequest.delete(path(kind) + "/large"));
        }
    }

    private OutgoingRequest patch(int number) {
        return OutgoingRequest.mergePatch(
                path(number % kinds) + "/large",
                "{\"spec\":{\"generation\":" + generation.incrementAndGet() + "}}");
    }

    private static String path(int kind) {
        return "/apis/bench.example.com/v1/kind" + kind + "s";
    }

    private static String definition(int kind) {
        return """
        {"metadata":{"name":"kind%1$ds.bench.example.com"},"spec":{"scope":"Cluster",\
        "group":"bench.example.com","names":{"plural":"kind%1$ds","kind":"Kind%1$d"},\
        "versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":\
        {"type":"object","x-kubernetes-preserve-unknown-fields":true}}}]}}\
        """
                .formatted(kind);
    }
}
