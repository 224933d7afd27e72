package io.leme.testbed.body;

import io.leme.testbed.http.OutgoingRequest;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A custom resource with a structural schema and one CEL rule, and the configurations that an
/// operator applies. A stored object has about 8 KB with its managed fields, most of it in a list
/// of settings that is merged by their names.
///
/// Threads: any.
public final class WidgetConfigurations {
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

    public CustomKind kind() {
        String schema =
                """
                {"type":"object","properties":{"spec":{"type":"object",\
                "x-kubernetes-validations":[{"rule":"self.replicas <= self.maxReplicas"}],\
                "required":["replicas","maxReplicas"],"properties":{"revision":{"type":"string"},\
                "replicas":{"type":"integer"},"maxReplicas":{"type":"integer"},"settings":{\
                "type":"array","x-kubernetes-list-type":"map","x-kubernetes-list-map-keys":\
                ["name"],"items":{"type":"object","required":["name"],"properties":{"name":{\
                "type":"string"},"value":{"type":"string"},"weight":{"type":"integer"}}}}}}}}\
                """;
        return new CustomKind(group, "Widget", true, schema);
    }

    /// The server-side apply with this number. The widgets take turns.
    public OutgoingRequest apply(BenchNamespace namespace, long number) {
        int widget = (int) (number % configurations.size());
        String path =
                namespace.path(group + "/v1", "widgets/" + name(widget))
                        + "?fieldManager=operator&force=true";
        return OutgoingRequest.patch(
                path, "application/apply-patch+yaml", configuration(widget, number));
    }

    static String name(int widget) {
        return "widget-" + widget;
    }

    /// @param revision the one field that differs between two configurations of a widget
    byte[] configuration(int widget, long revision) {
        return configurations.get(widget).fill(ReplicaSetPods.digits(revision, REVISION.length()));
    }
}
