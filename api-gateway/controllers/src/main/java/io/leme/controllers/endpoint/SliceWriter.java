package io.leme.controllers.endpoint;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.controllers.owner.PodControl;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;
import java.util.function.Consumer;

/// Keeps the EndpointSlices that carry the name of one controller in their label `managed-by`.
final class SliceWriter {

    /// Kubernetes updates this annotation at each write. It is removed here, because it would go
    /// stale.
    static final String TRIGGER_TIME = "endpoints.kubernetes.io/last-change-trigger-time";

    private static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";

    private final ApiClient client;
    private final Informer slices;
    private final String manager;
    private final int maxPerSlice;

    SliceWriter(ControllerContext context, ApiClient client, String manager, int maxPerSlice) {
        this.client = client;
        this.slices = context.informer(ApiKind.ENDPOINT_SLICE);
        this.manager = manager;
        this.maxPerSlice = maxPerSlice;
    }

    /// Calls the listener with the service of each slice of this controller that changes.
    void listen(ControllerContext context, Consumer<NamespacedName> listener) {
        context.listen(
                slices,
                change ->
                        change.states().stream()
                                .filter(this::isManaged)
                                .forEach(
                                        slice -> ObjectIndex.serviceOf(slice).ifPresent(listener)));
    }

    private boolean isManaged(KubeObject slice) {
        return manager.equals(slice.label(MANAGED_BY));
    }

    /// Without those that can't be read. Their endpoints are listed again, which readers of slices
    /// must expect anyway.
    List<KubeObject> slicesOf(NamespacedName service) {
        return Informer.ignoringUnreadable(
                        () -> slices.indexed(ObjectIndex.SERVICE, service.path()))
                .stream()
                .filter(slice -> isManaged(slice) && !slice.isTerminating())
                .filter(slice -> !slices.isUnreadable(slice.key()))
                .toList();
    }

    void deleteAll(NamespacedName service) {
        slicesOf(service).forEach(client::delete);
    }

    /// @param owner the Service or the Endpoints
    /// @param labels for the slices; the service's name and `managed-by` are added to this object
    /// @param annotate changes the annotations of a slice
    void write(
            KubeObject owner,
            ObjectNode labels,
            Consumer<ObjectNode> annotate,
            List<SliceContent> wanted) {
        labels.put(ObjectIndex.SERVICE_LABEL, owner.name()).put(MANAGED_BY, manager);
        Consumer<ObjectNode> describe =
                slice -> {
                    ObjectNode metadata = ObjectMeta.of(slice).writable().set("labels", labels);
                    annotate.accept(metadata.withObjectProperty("annotations"));
                    if (metadata.path("annotations").isEmpty()) {
                        metadata.remove("annotations");
                    }
                };
        List<KubeObject> existing = slicesOf(owner.key());
        List<KubeObject> owned = existing.stream().filter(s -> s.isControlledBy(owner)).toList();
        var plan = new SlicePlan(owned, wanted, maxPerSlice);
        if (!owner.isTerminating()) {
            plan.created().forEach(content -> create(owner, content, describe));
        }
        plan.kept().forEach((slice, content) -> update(slice, content, describe));
        plan.deleted().forEach(client::delete);
        existing.stream().filter(slice -> !slice.isControlledBy(owner)).forEach(client::delete);
    }

    private void create(KubeObject owner, SliceContent content, Consumer<ObjectNode> describe) {
        ObjectNode slice = ApiKind.ENDPOINT_SLICE.newObject(owner.namespace(), "");
        ObjectMeta.of(slice).set("generateName", owner.name() + "-");
        owner.reference().control(slice);
        describe.accept(slice);
        content.writeTo(slice);
        try {
            client.create(ApiKind.ENDPOINT_SLICE, slice);
        } catch (ApiException refused) {
            if (!PodControl.isNamespaceTerminating(refused)) {
                throw refused;
            }
        }
    }

    private void update(KubeObject slice, SliceContent content, Consumer<ObjectNode> describe) {
        ObjectNode described =
                slice.tree().objectNode().set("metadata", slice.metadata().deepCopy());
        describe.accept(described);
        if (!described.path("metadata").equals(slice.metadata())
                || !content.equals(SliceContent.of(slice))) {
            client.update(slice, changed -> content.writeTo(changed.setAll(described)));
        }
    }
}
