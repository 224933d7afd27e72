package io.leme.gateway.controller;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.plugin.StorageProtection;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.memory.TimeSlice;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.view.PodView;
import io.leme.machinery.view.VolumePhase;
import io.leme.machinery.view.VolumeView;
import java.util.List;
import java.util.stream.Stream;

/// Lets deleted volume claims, volumes and volume attributes classes go as soon as nothing uses
/// them, by the rules of the controllers in kube-controller-manager.
record StorageProtectionReconciler(ResourceCatalog catalog) {
    private static final RequestContext CONTEXT =
            RequestContext.GATEWAY.by("storage-protection-controller");
    private static final GroupVersionResource PODS = new GroupVersionResource("", "v1", "pods");
    private static final GroupVersionResource CLAIMS =
            new GroupVersionResource("", "v1", "persistentvolumeclaims");
    private static final GroupVersionResource VOLUMES =
            new GroupVersionResource("", "v1", "persistentvolumes");
    private static final GroupVersionResource CLASSES =
            new GroupVersionResource("storage.k8s.io", "v1", "volumeattributesclasses");

    /// The protected kinds.
    static final List<GroupVersionResource> PROTECTED = List.of(CLAIMS, VOLUMES, CLASSES);

    /// Whether an object is deleted and still has the finalizer of its kind.
    static boolean isHeld(GroupResource resource, ObjectNode object) {
        ObjectMeta meta = ObjectMeta.of(object);
        return meta.isTerminating() && meta.finalizers().contains(finalizer(resource));
    }

    private static String finalizer(GroupResource resource) {
        return StorageProtection.FINALIZERS.getOrDefault(resource, "");
    }

    /// Removes the finalizer from an object that is not in use.
    ///
    /// @return whether there is nothing left to do
    boolean release(GroupVersionResource type, NamespacedName name) {
        Resource resource = catalog.find(type).orElseThrow();
        try {
            ObjectNode object = resource.get(name, "").tree();
            if (!isHeld(type.groupResource(), object)) {
                return true;
            }
            if (isUsed(type, name, object)) {
                return false;
            }
            resource.patch(
                    CONTEXT,
                    name,
                    "",
                    current -> withoutFinalizer(type.groupResource(), current),
                    ControllerWrites.OPTIONS);
            return true;
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND);
            return true;
        }
    }

    private static ObjectNode withoutFinalizer(GroupResource resource, ObjectNode current) {
        ObjectNode released = current.deepCopy();
        ObjectMeta meta = ObjectMeta.of(released);
        meta.setFinalizers(
                meta.finalizers().stream()
                        .filter(each -> !each.equals(finalizer(resource)))
                        .toList());
        return released;
    }

    private boolean isUsed(GroupVersionResource type, NamespacedName name, ObjectNode object) {
        if (type.equals(CLAIMS)) {
            return all(PODS, name.namespace())
                    .anyMatch(pod -> usesClaim(new PodView(pod), name.name()));
        }
        if (type.equals(VOLUMES)) {
            return new VolumeView(object).is(VolumePhase.BOUND);
        }
        return Stream.concat(all(CLAIMS, ""), all(VOLUMES, ""))
                .anyMatch(user -> usesClass(user, name.name()));
    }

    private Stream<ObjectNode> all(GroupVersionResource type, String namespace) {
        var slice = new TimeSlice();
        return catalog.find(type).orElseThrow().list(namespace, ListOptions.ALL).items().stream()
                .map(each -> {
                    slice.check();
                    return each.view();
                });
    }

    /// Pods use volumes from when they have a node until they are deleted, also after their end.
    private static boolean usesClaim(PodView pod, String claim) {
        return pod.isScheduled() && pod.claimNames().anyMatch(claim::equals);
    }

    private static boolean usesClass(ObjectNode user, String name) {
        return Stream.of(
                        "/spec/volumeAttributesClassName",
                        "/status/currentVolumeAttributesClassName",
                        "/status/modifyVolumeStatus/targetVolumeAttributesClassName")
                .anyMatch(field -> user.at(field).asText("").equals(name));
    }
}
