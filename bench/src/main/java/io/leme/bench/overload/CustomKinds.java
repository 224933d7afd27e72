package io.leme.bench.overload;

import io.leme.testbed.body.CustomKind;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.OutgoingRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Custom resources with one large object each, whose updates fill the histories of events.
record CustomKinds(OverloadedServer target, List<CustomKind> kinds, AtomicLong generation) {
    private static final String SCHEMA =
            "{\"type\":\"object\",\"x-kubernetes-preserve-unknown-fields\":true}";
    private static final int IN_FLIGHT = 2;

    static CustomKinds create(OverloadedServer target, int count, int objectBytes)
            throws IOException, InterruptedException {
        ApiCaller user = target.heavy().caller();
        List<CustomKind> kinds = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            kinds.add(new CustomKind("bench.example.com", "Kind" + i, false, SCHEMA));
            user.call(kinds.getLast().define(), 201);
        }
        for (CustomKind kind : kinds) {
            kind.awaitServed(user);
            String object =
                    """
                    {"apiVersion":"bench.example.com/v1","kind":"%s","metadata":{"name":"large"},\
                    "spec":{"filler":"%s"}}\
                    """
                            .formatted(kind.kind(), "x".repeat(objectBytes));
            user.call(OutgoingRequest.post(kind.collection(), object), 201);
        }
        return new CustomKinds(target, kinds, new AtomicLong());
    }

    /// Updates the objects in turn. A small patch costs the driver little, and the server stores
    /// the whole object all the same.
    void update(int timesEach, HttpProtocol protocol, Outcomes outcomes)
            throws IOException, InterruptedException {
        try (ApiCaller caller = target.connect(protocol, Math.min(kinds.size(), IN_FLIGHT))) {
            outcomes.send(caller, kinds.size() * timesEach, this::patch);
        }
    }

    void deleteObjects() throws IOException, InterruptedException {
        for (CustomKind kind : kinds) {
            target.heavy().caller().call(OutgoingRequest.delete(kind.collection() + "/large"), 200);
        }
    }

    private OutgoingRequest patch(int number) {
        return OutgoingRequest.mergePatch(
                kinds.get(number % kinds.size()).collection() + "/large",
                "{\"spec\":{\"generation\":" + generation.incrementAndGet() + "}}");
    }
}
