package io.leme.gateway.controller;

import static io.leme.gateway.controller.NamespaceReconciler.CONTROLLER;

import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.generic.UnservedKinds;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.PropagationPolicy;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.workqueue.IndependentSteps;
import io.leme.machinery.workqueue.ParallelRequests;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.StreamSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One attempt to delete the content of a terminating namespace.
///
/// Another gateway or a user may finalize the namespace at any moment, and its name may be used
/// again. Listed objects belong to it only if it is still there after the list, and each is deleted
/// by its uid.
record NamespaceDeletion(
        ApiObject namespace,
        Resource namespaces,
        ResourceCatalog catalog,
        NamespaceControllerSettings settings) {
    private static final Logger LOG = LoggerFactory.getLogger(NamespaceDeletion.class);
    private static final GroupVersionResource PODS = new GroupVersionResource("", "v1", "pods");
    private static final int BATCH_OBJECTS = 500;

    /// Deletes first the pods, and the rest once they are gone, so that no pod runs without its
    /// network policies.
    ///
    /// @return what is left, or may be left
    /// @throws ApiException NotFound if the namespace is gone
    NamespaceConditionUpdater deleteContent() {
        var remains = new NamespaceConditionUpdater();
        delete(catalog.find(PODS).stream().toList(), remains);
        if (remains.isEmpty()) {
            findUnknownKinds(remains);
            Predicate<Resource> isEmpty = settings.emptyIn().apply(name());
            delete(catalog.all().stream().filter(isEmpty.negate()).toList(), remains);
        }
        return remains;
    }

    /// The catalog lacks the kinds of an aggregated API server that has not answered since the
    /// start.
    private void findUnknownKinds(NamespaceConditionUpdater remains) {
        var unserved = new UnservedKinds(catalog);
        try {
            unserved.requireNone();
            unserved.aggregatedApis().stream()
                    .filter(settings.servesNothing().negate())
                    .forEach(remains::addUndiscovered);
        } catch (ApiException failure) {
            remains.addFailure(failure.status().message());
        }
    }

    /// Resources of one name are emptied in turn, because they are mostly versions of one kind.
    private void delete(List<Resource> resources, NamespaceConditionUpdater remains) {
        Map<String, List<Resource>> byName =
                resources.stream()
                        .filter(each -> each.definition().namespaced())
                        .filter(each ->
                                each.definition().verbs().containsAll(List.of("list", "delete")))
                        .collect(
                                Collectors.groupingBy(
                                        each -> each.definition().resource().resource()));
        ParallelRequests.send(
                List.copyOf(byName.values()),
                versions -> {
                    for (Resource resource : versions) {
                        if (!deleteInTurn(resource, remains)) {
                            // The kind's failure is noted already.
                            new IndependentSteps().run(() -> deleteInParallel(resource));
                        }
                    }
                });
    }

    /// @return false if it has stopped at an object that can't be read or deleted
    private boolean deleteInTurn(Resource resource, NamespaceConditionUpdater remains) {
        GroupResource kind = resource.definition().resource().groupResource();
        try {
            if (forEachBatch(
                    resource.listLazily(name(), ListOptions.ALL).all(),
                    batch -> batch.forEach(each -> delete(resource, each)))) {
                remains.add(kind, resource.listLazily(name(), ListOptions.ALL).all());
            }
            return true;
        } catch (ApiException failure) {
            requireSameNamespace();
            LOG.info(
                    "Namespace {} still contains {}: {}", name(), kind, failure.status().message());
            remains.addFailure(failure.status().message());
            return false;
        }
    }

    /// What a batch keeps of an object, because whole ones need not fit the heap.
    private record Listed(String name, String uid) {}

    /// @return whether there was any object
    private boolean forEachBatch(Iterable<ApiObject> objects, Consumer<List<Listed>> deletion) {
        Iterator<List<Listed>> batches =
                StreamSupport.stream(objects.spliterator(), false)
                        .map(each -> new Listed(each.meta().name(), each.meta().uid()))
                        .gather(Gatherers.windowFixed(BATCH_OBJECTS))
                        .iterator();
        if (!batches.hasNext()) {
            return false;
        }
        // All pages are of one revision.
        requireSameNamespace();
        batches.forEachRemaining(deletion);
        return true;
    }

    private void deleteInParallel(Resource resource) {
        var steps = new IndependentSteps();
        boolean _ =
                forEachBatch(
                        resource.listLazily(name(), ListOptions.ALL, OnUnreadable.SKIP).all(),
                        batch ->
                                steps.run(() ->
                                        ParallelRequests.send(
                                                batch, each -> delete(resource, each))));
        steps.finish();
    }

    private void delete(Resource resource, Listed object) {
        var same =
                new ApiDeleteOptions(
                        false,
                        object.uid(),
                        "",
                        Optional.empty(),
                        Optional.of(PropagationPolicy.BACKGROUND));
        try {
            resource.delete(CONTROLLER, new NamespacedName(name(), object.name()), same);
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND);
        }
    }

    private void requireSameNamespace() {
        if (!namespaces.get(namespace.name(), "").meta().uid().equals(namespace.meta().uid())) {
            throw ApiErrors.notFound(namespaces.definition().resource().groupResource(), name());
        }
    }

    private String name() {
        return namespace.name().name();
    }
}
