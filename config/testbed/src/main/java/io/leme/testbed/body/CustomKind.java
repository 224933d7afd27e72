package io.leme.testbed.body;

import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// A custom resource with the one version `v1`.
///
/// @param schema its OpenAPI schema in JSON
public record CustomKind(String group, String kind, boolean namespaced, String schema) {
    private static final String DEFINITIONS =
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    public String plural() {
        return kind.toLowerCase(Locale.ROOT) + "s";
    }

    /// Creates the CustomResourceDefinition.
    public OutgoingRequest define() {
        return OutgoingRequest.post(
                DEFINITIONS,
                """
                {"metadata":{"name":"%1$s.%2$s"},"spec":{"group":"%2$s","scope":"%3$s","names":\
                {"plural":"%1$s","kind":"%4$s"},"versions":[{"name":"v1","served":true,\
                "storage":true,"schema":{"openAPIV3Schema":%5$s}}]}}\
                """
                        .formatted(
                                plural(),
                                group,
                                namespaced ? "Namespaced" : "Cluster",
                                kind,
                                schema));
    }

    /// The path of all objects.
    public String collection() {
        return "/apis/" + group + "/v1/" + plural();
    }

    /// Waits until the objects can be listed. A new resource answers 429 while its cache is filled.
    public void awaitServed(ApiCaller caller) throws IOException, InterruptedException {
        var list = OutgoingRequest.get(collection());
        // Asks often, because the length of this wait may be measured.
        if (!Polling.until(
                ApiCaller.PATIENCE,
                Duration.ofMillis(1),
                () -> caller.call(list, 200, 404, 429).succeeded())) {
            caller.call(list, 200);
        }
    }

    /// Deletes the definition, and waits until it is gone with its objects.
    public void delete(ApiCaller caller) throws IOException, InterruptedException {
        String definition = DEFINITIONS + "/" + plural() + "." + group;
        caller.call(OutgoingRequest.delete(definition), 200, 202);
        for (String path : List.of(definition, collection())) {
            caller.awaitStatus(OutgoingRequest.get(path), ApiCaller.PATIENCE, 404, 200, 429);
        }
    }
}
