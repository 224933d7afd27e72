package io.leme.gateway.kind.custom;

import io.leme.gateway.registry.DeleteOutcome;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceList;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.ResourceVersionMatch;
import io.leme.machinery.meta.selector.FieldSelector;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.workqueue.IndependentSteps;
import io.leme.machinery.workqueue.ParallelRequests;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.StreamSupport;

/// Deletes all objects of a terminating definition, and waits for those that have finalizers.
///
/// @param objects of the definition
/// @param present whether the definition is still there, by the newest state of the store
record CustomResourceDeletion(Resource objects, BooleanSupplier present) {
    private static final RequestContext CONTEXT = RequestContext.GATEWAY.by("crd-finalizer");

    /// Objects that wait for their finalizers are listed and deleted again at this interval.
    private static final long REPEAT_SECONDS = 60;

    private static final Duration PAUSE_AFTER_WATCH = Duration.ofMillis(100);
    private static final int BATCH_OBJECTS = 5000;

    /// Larger objects are deleted one at a time, because the work on each takes several times its
    /// size.
    private static final int PARALLEL_BYTES = 64 * 1024;

    /// What a batch keeps of an object, because whole ones need not fit the heap.
    private record Listed(NamespacedName name, String uid, int bytes) {}

    /// Returns when no object is left, or when the definition is gone.
    ///
    /// @throws ApiException if the store failed, or if an object could not be deleted; the others
    ///   are deleted nevertheless
    void run() throws InterruptedException {
        while (true) {
            ResourceList listed = objects.listLazily("", ListOptions.ALL, OnUnreadable.SKIP);
            if (listed.items().isEmpty()) {
                // A value that can't be read holds up the definition, but not its other objects.
                listed = objects.list("", ListOptions.ALL);
            }
            // Another gateway may have removed the definition, and a user defined the name again.
            // The listed objects belong to this definition only if it is still there after the
            // list.
            if (listed.items().isEmpty() || !present.getAsBoolean()) {
                return;
            }
            awaitRemoval(delete(listed.all()), listed.resourceVersion());
        }
    }

    /// @return some of those that wait for finalizers
    private Set<NamespacedName> delete(Iterable<ApiObject> listed) {
        Set<NamespacedName> waiting = ConcurrentHashMap.newKeySet();
        Consumer<Listed> deletion =
                each -> {
                    if (remains(each) && waiting.size() < BATCH_OBJECTS) {
                        waiting.add(each.name());
                    }
                };
        var steps = new IndependentSteps();
        StreamSupport.stream(listed.spliterator(), false)
                .map(each -> new Listed(each.name(), each.meta().uid(), each.jsonLength()))
                .gather(Gatherers.windowFixed(BATCH_OBJECTS))
                .forEach(batch -> {
                    List<Listed> small =
                            batch.stream().filter(each -> each.bytes <= PARALLEL_BYTES).toList();
                    steps.run(() -> ParallelRequests.send(small, deletion));
                    batch.stream()
                            .filter(each -> each.bytes > PARALLEL_BYTES)
                            .forEach(each -> steps.run(() -> deletion.accept(each)));
                });
        steps.finish();
        return waiting;
    }

    /// Deletes an object.
    ///
    /// @return whether it waits for finalizers
    private boolean remains(Listed object) {
        try {
            return objects.delete(CONTEXT, object.name(), only(object))
                    instanceof DeleteOutcome.LastState;
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND);
            return false;
        }
    }

    /// The uid is a precondition, because the name may belong to an object of a newer definition.
    private static ApiDeleteOptions only(Listed object) {
        return new ApiDeleteOptions(false, object.uid(), "", Optional.empty(), Optional.empty());
    }

    private void awaitRemoval(Set<NamespacedName> waiting, long after) throws InterruptedException {
        if (waiting.isEmpty()) {
            return;
        }
        try (ObjectWatch watch = objects.watchStored("", changesAfter(after))) {
            while (!waiting.isEmpty()) {
                switch (watch.next()) {
                    case WatchSignal.Changed(var type, var object, _) -> {
                        if (type == WatchSignal.ChangeType.DELETED) {
                            waiting.remove(object.name());
                        }
                    }
                    case WatchSignal.Bookmark _ -> {}
                    case WatchSignal.Failed _, WatchSignal.Ended _ -> {
                        Thread.sleep(PAUSE_AFTER_WATCH);
                        return;
                    }
                }
            }
        }
    }

    private static ListOptions changesAfter(long revision) {
        return new ListOptions(
                LabelSelector.EVERYTHING,
                FieldSelector.EVERYTHING,
                Long.toString(revision),
                ResourceVersionMatch.UNSET,
                0,
                "",
                Optional.of(REPEAT_SECONDS),
                false,
                Optional.empty());
    }
}
