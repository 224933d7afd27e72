package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionResource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Sets the default class on new volume claims, or new ingresses, that name none. If several
/// classes are marked as the default, the newest one is used.
public final class DefaultClasses implements AdmissionPlugin {
    private static final ClassifiedKind VOLUME_CLAIMS =
            new ClassifiedKind(
                    new GroupResource("", "persistentvolumeclaims"),
                    "storageClassName",
                    "volume.beta.kubernetes.io/storage-class",
                    new GroupVersionResource("storage.k8s.io", "v1", "storageclasses"),
                    List.of(
                            "storageclass.kubernetes.io/is-default-class",
                            "storageclass.beta.kubernetes.io/is-default-class"));
    private static final ClassifiedKind INGRESSES =
            new ClassifiedKind(
                    new GroupResource("networking.k8s.io", "ingresses"),
                    "ingressClassName",
                    "kubernetes.io/ingress.class",
                    new GroupVersionResource("networking.k8s.io", "v1", "ingressclasses"),
                    List.of("ingressclass.kubernetes.io/is-default-class"));

    private final ObjectLookup objects;
    private final ClassifiedKind kind;

    /// A kind whose objects have a class.
    ///
    /// @param resource the kind
    /// @param field of its `spec` that names the class
    /// @param older annotation that names the class, from before the field existed
    /// @param classes resource of the classes
    /// @param marks annotations that mark a default class
    private record ClassifiedKind(
            GroupResource resource,
            String field,
            String older,
            GroupVersionResource classes,
            List<String> marks) {
        boolean isDefault(JsonNode candidate) {
            JsonNode annotations = candidate.at("/metadata/annotations");
            return marks.stream()
                    .anyMatch(mark -> annotations.path(mark).asText("").equals("true"));
        }
    }

    private DefaultClasses(ObjectLookup objects, ClassifiedKind kind) {
        this.objects = objects;
        this.kind = kind;
    }

    public static DefaultClasses ofVolumeClaims(ObjectLookup objects) {
        return new DefaultClasses(objects, VOLUME_CLAIMS);
    }

    public static DefaultClasses ofIngresses(ObjectLookup objects) {
        return new DefaultClasses(objects, INGRESSES);
    }

    @Override
    public void mutate(AdmissionRequest request) {
        ObjectNode object = request.object();
        boolean created = request.operation() == AdmissionRequest.Operation.CREATE;
        if (object == null || !created || !request.subresource().isEmpty()) {
            return;
        }
        boolean open =
                kind.resource().equals(request.resource().groupResource())
                        && !object.path("spec").has(kind.field())
                        && !object.at("/metadata/annotations").has(kind.older());
        if (open) {
            defaultClass(kind, objects.all(kind.classes(), "").stream())
                    .ifPresent(name -> object.withObjectProperty("spec").put(kind.field(), name));
        }
    }

    /// The name of the storage class among these that new claims get.
    public static Optional<String> defaultStorageClass(Stream<ObjectNode> classes) {
        return defaultClass(VOLUME_CLAIMS, classes);
    }

    private static Optional<String> defaultClass(ClassifiedKind kind, Stream<ObjectNode> classes) {
        return classes.filter(kind::isDefault)
                .map(each -> each.path("metadata"))
                .min(
                        Comparator.comparing(DefaultClasses::creationTimestamp)
                                .reversed()
                                .thenComparing(each -> each.path("name").asText("")))
                .map(each -> each.path("name").asText(""));
    }

    /// API timestamps sort as text.
    private static String creationTimestamp(JsonNode metadata) {
        return metadata.path("creationTimestamp").asText("");
    }
}
