package io.leme.bench.gateway;

import io.leme.testbed.body.WidgetConfigurations;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.OutgoingRequest;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/// Server-side applies of the whole configuration of custom objects, with one field changed.
final class CustomApplies implements WriteLoad {
    private static final String DEFINITIONS =
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String APPLY_PATCH = "application/apply-patch+yaml";
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private final LoadSession session;
    private final int objects;
    private final String group;
    private final String collection;
    private final WidgetConfigurations widgets;
    private final AtomicLong applies = new AtomicLong();

    /// The group is named after the namespace, so that runs don't share a definition.
    CustomApplies(LoadSession session, int objects) {
        String namespace = session.namespace().name();
        this.session = session;
        this.objects = objects;
        this.group = namespace + ".example.com";
        this.collection =
                "/apis/"
                        + group
                        + "/v1/namespaces/"
                        + namespace
                        + "/"
                        + WidgetConfigurations.PLURAL;
        this.widgets = new WidgetConfigurations(group, objects);
    }

    /// Creates the definition and the objects.
    void start(HttpConnections client) throws IOException, InterruptedException {
        var _ =
                session.connections()
                        .call(OutgoingRequest.post(DEFINITIONS, widgets.definition()))
                        .await(201);
        // A new resource answers 429 while its cache is filled.
        session.connections().awaitStatus(OutgoingRequest.get(collection), MAX_WAIT, 200, 404, 429);
        client.require("first applies", objects, _ -> next());
    }

    @Override
    public OutgoingRequest next() {
        long number = applies.getAndIncrement();
        int widget = (int) (number % objects);
        String path =
                collection
                        + "/"
                        + WidgetConfigurations.name(widget)
                        + "?fieldManager=operator&force=true";
        return new OutgoingRequest(
                HttpMethod.PATCH,
                path,
                widgets.configuration(widget, number),
                APPLY_PATCH,
                "application/json",
                true);
    }

    /// Deletes the definition with its objects, if the server goes on.
    void cleanUp() throws InterruptedException {
        if (!session.server().outlivesRun()) {
            return;
        }
        String definition = DEFINITIONS + "/" + WidgetConfigurations.PLURAL + "." + group;
        try {
            var _ = session.connections().call(OutgoingRequest.delete(definition)).await(200, 404);
            session.connections()
                    .awaitStatus(OutgoingRequest.get(definition), MAX_WAIT, 404, 200, 429);
        } catch (IOException e) {
            session.results().addProblem(definition + " was not deleted: " + e.getMessage());
        }
    }
}
