package io.leme.bench.gateway.body;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A custom resource with a structural schema and one CEL rule, and the configurations that an
/// operator applies. A stored object has about 8 KB with its managed fields, most of it in a list
/// of settings that is merged by their names.
///
/// Threads: any.
public final class WidgetConfigurations {
    public static final String PLURAL = "widgets";

    private static final int SETTINGS = 48;
    private static final String NAME = BodyTemplate.placeholder('w', 6);
    private static final String REVISION = BodyTemplate.placeholder('r', 12);

    private final String group;
    private final BodyTemplate configuration;

    /// @param group of the resource
    public WidgetConfigurations(String group) {
        this.group = group;
        var random = new RandomText(0);
        String settings =
                IntStream.range(0, SETTINGS)
                        .mapToObj(number ->
                                "{\"name\":\"%s\",\"value\":\"%s\",\"weight\":%s}"
                                        .formatted(random.variable(number), random.value(), number))
                        .collect(Collectors.joining(","));
        String json =
                """
                {"apiVersion":"%s/v1","kind":"Widget","metadata":{"name":"widget-%s"},"spec":{\
                "revision":"%s","replicas":3,"maxReplicas":10,"settings":[%s]}}\
                """
                        .formatted(group, NAME, REVISION, settings);
        this.configuration = BodyTemplate.json(json, List.of(NAME, REVISION));
    }

    /// The JSON of the CustomResourceDefinition.
    public String definition() {
        return """
        {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{\
        "name":"%1$s.%2$s"},"spec":{"group":"%2$s","scope":"Namespaced","names":{"plural":"%1$s",\
        "kind":"Widget"},"versions":[{"name":"v1","served":true,"storage":true,"schema":{\
        "openAPIV3Schema":{"type":"object","properties":{"spec":{"type":"object",\
        "x-kubernetes-validations":[{"rule":"self.replicas <= self.maxReplicas"}],\
        "required":["replicas","maxReplicas"],"properties":{"revision":{"type":"string"},\
        "replicas":{"type":"integer"},"maxReplicas":{"type":"integer"},"settings":{"type":"array",\
        "x-kubernetes-list-type":"map","x-kubernetes-list-map-keys":["name"],"items":{\
        "type":"object","required":["name"],"properties":{"name":{"type":"string"},\
        "value":{"type":"string"},"weight":{"type":"integer"}}}}}}}}}}]}}\
        """
                .formatted(PLURAL, group);
    }

    public static String name(long widget) {
        return "widget-" + ReplicaSetPods.digits(widget, NAME.length());
    }

    /// @param revision the one field that differs between two configurations of a widget
    public byte[] configuration(long widget, long revision) {
        return configuration.fill(
                ReplicaSetPods.digits(widget, NAME.length()),
                ReplicaSetPods.digits(revision, REVISION.length()));
    }
}
