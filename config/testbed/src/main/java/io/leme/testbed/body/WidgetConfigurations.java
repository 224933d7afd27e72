package io.leme.testbed.body;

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

    private static final String REVISION = BodyTemplate.placeholder('r', 12);

    private final String group;
    private final List<BodyTemplate> configurations;

    /// @param group of the resource
    /// @param count of the widgets, whose settings differ
    public WidgetConfigurations(String group, int count) {
        this.group = group;
        this.configurations =
                IntStream.range(0, count).mapToObj(widget -> template(group, widget)).toList();
    }

    private static BodyTemplate template(String group, int widget) {
        var random = new RandomText(widget);
        String settings =
                IntStream.range(0, SETTINGS)
                        .mapToObj(number ->
                                "{\"name\":\"%s\",\"value\":\"%s\",\"weight\":%s}"
                                        .formatted(random.variable(number), random.value(), number))
                        .collect(Collectors.joining(","));
        String json =
                """
                {"apiVersion":"%s/v1","kind":"Widget","metadata":{"name":"%s"},"spec":{\
                "revision":"%s","replicas":3,"maxReplicas":10,"settings":[%s]}}\
                """
                        .formatted(group, name(widget), REVISION, settings);
        return BodyTemplate.json(json, List.of(REVISION));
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

    public static String name(int widget) {
        return "widget-" + widget;
    }

    /// @param revision the one field that differs between two configurations of a widget
    public byte[] configuration(int widget, long revision) {
        return configurations.get(widget).fill(ReplicaSetPods.digits(revision, REVISION.length()));
    }
}
