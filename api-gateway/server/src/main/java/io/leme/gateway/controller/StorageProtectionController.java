package io.leme.gateway.controller;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.plugin.StorageProtection;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceInformer;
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
import io.leme.machinery.workqueue.Backoff;
import io.leme.machinery.workqueue.QueueThreads;
import io.leme.machinery.workqueue.WorkQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Removes the finalizers of deleted storage objects that are not in use. Those in use are checked
/// again at least every second.
///
/// Threads. One follows each protected kind; one releases. The controllers of
/// kube-controller-manager may do the same beside it.
public final class StorageProtectionController implements AutoCloseable {
    private static final Backoff BACKOFF = Backoff.upTo(Duration.ofSeconds(1));

    private final WorkQueue<HeldObject> held;
    private final List<ResourceInformer> informers = new ArrayList<>();

    /// A deleted object that has its finalizer.
    private record HeldObject(GroupVersionResource type, NamespacedName name) {}

    private StorageProtectionController(ResourceCatalog catalog) {
        var reconciler = new StorageProtectionReconciler(catalog);
        this.held =
                new WorkQueue<>(
                        QueueThreads.platform("storage-protection"),
                        1,
                        BACKOFF,
                        object -> reconciler.release(object.type(), object.name()));
    }

    public static StorageProtectionController start(ResourceCatalog catalog) {
        var controller = new StorageProtectionController(catalog);
        for (GroupVersionResource type : StorageProtectionReconciler.PROTECTED) {
            controller.informers.add(
                    ResourceInformer.start(
                            catalog.find(type).orElseThrow(), controller.listener(type)));
        }
        return controller;
    }

    private ResourceInformer.Listener listener(GroupVersionResource type) {
        return new ResourceInformer.Listener() {
            @Override
            public void put(NamespacedName name, ObjectNode object) {
                if (StorageProtectionReconciler.isHeld(type.groupResource(), object)) {
                    held.add(new HeldObject(type, name));
                }
            }

            @Override
            public void remove(NamespacedName name) {
                held.remove(new HeldObject(type, name));
            }
        };
    }

    @Override
    public void close() {
        informers.forEach(ResourceInformer::close);
        held.close();
    }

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
            return catalog
                    .find(type)
                    .orElseThrow()
                    .list(namespace, ListOptions.ALL)
                    .items()
                    .stream()
                    .map(each -> {
                        slice.check();
                        return each.view();
                    });
        }

        /// Pods use volumes from when they have a node until they are deleted, also after their
        /// end.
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
}
