package io.leme.controllers.informer;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.apiclient.OwnerReference;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.placement.DeviceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/// Computes the index keys of an object. An informer builds an index when it is first asked for it,
/// and keeps it from then on; so indexes are constants.
public final class ObjectIndex {
    /// Pods by their node; those without one are under the empty text.
    public static final ObjectIndex NODE_NAME =
            new ObjectIndex(pod -> List.of(pod.asPod().nodeName()));

    public static final String SERVICE_LABEL = "kubernetes.io/service-name";

    /// EndpointSlices by `NAMESPACE/NAME` of their Service.
    public static final ObjectIndex SERVICE =
            new ObjectIndex(slice -> serviceOf(slice).map(NamespacedName::path).stream().toList());

    /// ResourceSlices by their pool.
    public static final ObjectIndex DEVICE_POOL =
            new ObjectIndex(slice -> List.of(DeviceId.poolOf(slice)));

    static final ObjectIndex NAMESPACE = new ObjectIndex(object -> List.of(object.namespace()));

    /// By the uid of the controller; objects without one by [#orphansOf] their namespace.
    static final ObjectIndex CONTROLLER =
            new ObjectIndex(object ->
                    List.of(
                            object.controller()
                                    .map(OwnerReference::uid)
                                    .orElseGet(() -> orphansOf(object.namespace()))));

    static final ObjectIndex LABEL = new ObjectIndex(object -> labels(object, object.labels()));

    /// Services by the first label of their selector, which each of their pods must have.
    static final ObjectIndex SELECTED_LABEL =
            new ObjectIndex(service ->
                    labels(service, service.asService().selector()).stream().limit(1).toList());

    private final Function<KubeObject, List<String>> values;

    public ObjectIndex(Function<KubeObject, List<String>> values) {
        this.values = values;
    }

    /// Indexes only the objects that meet a condition, each by one key.
    public static ObjectIndex where(
            Predicate<KubeObject> condition, Function<KubeObject, String> key) {
        return new ObjectIndex(each -> condition.test(each) ? List.of(key.apply(each)) : List.of());
    }

    /// The Service to which an EndpointSlice belongs.
    public static Optional<NamespacedName> serviceOf(KubeObject slice) {
        return Optional.ofNullable(slice.label(SERVICE_LABEL))
                .filter(name -> !name.isEmpty())
                .map(name -> new NamespacedName(slice.namespace(), name));
    }

    List<String> valuesOf(KubeObject object) {
        return values.apply(object);
    }

    static String orphansOf(String namespace) {
        return "orphans/" + namespace;
    }

    static String label(String namespace, String key, String value) {
        return namespace + " " + key + "=" + value;
    }

    private static List<String> labels(KubeObject object, JsonNode labels) {
        List<String> all = new ArrayList<>();
        for (Map.Entry<String, JsonNode> label : labels.properties()) {
            all.add(label(object.namespace(), label.getKey(), label.getValue().asText("")));
        }
        return all;
    }
}
