package io.leme.gateway.controller;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.plugin.StorageProtection;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.machinery.memory.TimeSlice;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.view.PodView;
import io.leme.machinery.view.VolumePhase;
import io.leme.machinery.view.VolumeView;
import io.leme.machinery.workqueue.ExponentialBackoff;
import io.leme.machinery.workqueue.QueueThreads;
import io.leme.machinery.workqueue.WorkQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Keeps the finalizers on storage objects, and removes them from deleted ones that are not in use.
/// Those in use are checked again at least every second.
///
/// Threads. One follows each protected kind; workers write. The controllers of
/// kube-controller-manager may do the same beside them.
public final class StorageProtectionController implements AutoCloseable {
    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.upTo(Duration.ofSeconds(1));
    private static final int WORKERS = 2;

    private final WorkQueue<ProtectedObject> queue;
    private final List<ResourceInformer> informers = new ArrayList<>();

    private record ProtectedObject(GroupVersionResource type, NamespacedName name) {}

    private StorageProtectionController(ResourceCatalog catalog) {
        var reconciler = new StorageProtectionReconciler(catalog);
        this.queue =
                new WorkQueue<>(
                        QueueThreads.platform("storage-protection"),
                        WORKERS,
                        BACKOFF,
                        object -> reconciler.reconcile(object.type(), object.name()));
    }

    /// @param enabled selects the protected resources by their plural
    public static StorageProtectionController start(
            ResourceCatalog catalog, Predicate<String> enabled) {
        var controller = new StorageProtectionController(catalog);
        for (GroupVersionResource type : StorageProtectionReconciler.PROTECTED) {
            if (enabled.test(type.resource())) {
                controller.informers.add(
                        ResourceInformer.start(
                                catalog.find(type).orElseThrow(), controller.listener(type)));
            }
        }
        return controller;
    }

    private ResourceInformer.Listener listener(GroupVersionResource type) {
        return new ResourceInformer.Listener() {
            @Override
            public void put(NamespacedName name, ObjectNode object) {
                if (StorageProtectionReconciler.isDue(type.groupResource(), object)) {
                    queue.add(new ProtectedObject(type, name));
                }
            }

            @Override
            public void remove(NamespacedName name) {
                queue.remove(new ProtectedObject(type, name));
            }
        };
    }

    @Override
    public void close() {
        informers.forEach(ResourceInformer::close);
        queue.close();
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

        /// Whether an object is deleted and has the finalizer of its kind, or lives without it.
        static boolean isDue(GroupResource resource, ObjectNode object) {
            ObjectMeta meta = ObjectMeta.of(object);
            return meta.isTerminating() == meta.finalizers().contains(finalizer(resource));
        }

        private static String finalizer(GroupResource resource) {
            return StorageProtection.FINALIZERS.getOrDefault(resource, "");
        }

        /// Adds or removes the finalizer. The write fails if the object has changed since it was
        /// judged.
        ///
        /// @return whether there is nothing left to do
        boolean reconcile(GroupVersionResource type, NamespacedName name) {
            Resource resource = catalog.find(type).orElseThrow();
            try {
                ObjectNode object = resource.get(name, "").copy();
                if (!isDue(type.groupResource(), object)) {
                    return true;
                }
                ObjectMeta meta = ObjectMeta.of(object);
                List<String> finalizers = new ArrayList<>(meta.finalizers());
                if (!meta.isTerminating()) {
                    finalizers.add(finalizer(type.groupResource()));
                } else if (isUsed(type, name, object)) {
                    return false;
                } else {
                    finalizers.removeIf(finalizer(type.groupResource())::equals);
                }
                meta.setFinalizers(finalizers);
                resource.update(CONTEXT, name, "", object, ControllerWrites.OPTIONS);
                return true;
            } catch (ApiException failure) {
                failure.throwUnless(StatusReason.NOT_FOUND);
                return true;
            }
        }

        private boolean isUsed(GroupVersionResource type, NamespacedName name, ObjectNode object) {
            if (type.equals(CLAIMS)) {
                return all(PODS, name.namespace())
                        .anyMatch(pod -> usesClaim(pod, ObjectMeta.of(object)));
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
                    .stored()
                    .listInPages(
                            SelectionPredicate.namespace(namespace), new ReadVersion.MostRecent())
                    .stream()
                    .map(each -> {
                        slice.check();
                        return each.view();
                    });
        }

        /// Pods use volumes from when they have a node until they are deleted, also after their
        /// end.
        private static boolean usesClaim(ObjectNode object, ObjectMeta claim) {
            var pod = new PodView(object);
            return pod.isScheduled()
                    && pod.volumes()
                            .valueStream()
                            .filter(volume ->
                                    pod.claimName(volume).filter(claim.name()::equals).isPresent())
                            .anyMatch(volume ->
                                    !volume.hasNonNull("ephemeral")
                                            || usesEphemeral(ObjectMeta.of(object), claim));
        }

        /// A pod that has shut down no longer uses its own claim, for which it may be waiting.
        private static boolean usesEphemeral(ObjectMeta pod, ObjectMeta claim) {
            boolean shutDown =
                    pod.isTerminating()
                            && pod.metadata().path("deletionGracePeriodSeconds").asLong(-1) == 0;
            return !shutDown
                    && claim.metadata()
                            .path("ownerReferences")
                            .valueStream()
                            .anyMatch(owner ->
                                    owner.path("controller").asBoolean()
                                            && owner.path("uid").asText().equals(pod.uid()));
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
