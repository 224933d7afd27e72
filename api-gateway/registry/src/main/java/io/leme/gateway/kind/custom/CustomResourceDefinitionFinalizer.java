package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.workqueue.ExponentialBackoff;
import io.leme.machinery.workqueue.QueueThreads;
import io.leme.machinery.workqueue.WorkQueue;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// Deletes the objects of terminating definitions, and then removes the finalizer of the
/// definition.
///
/// It may begin as soon as a definition is terminating: each create compares the version of the
/// definition in its own transaction (see
/// [CustomResourceDefinitionController.AdmittingDefinition]), so none can succeed any more on any
/// gateway. When a list is empty after that, the kind stays empty, and no object is left behind
/// when the definition goes. All gateways of a store do this work at the same time, and any of them
/// can complete it.
///
/// Threads: one for each terminating definition.
public final class CustomResourceDefinitionFinalizer implements AutoCloseable {
    private static final RequestContext CONTEXT = RequestContext.GATEWAY.by("crd-finalizer");

    /// The finalizer of definitions.
    public static final String NAME = "customresourcecleanup.apiextensions.k8s.io";

    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.upTo(Duration.ofSeconds(5));

    /// Definitions of these names have the keys of built-in resources, which must not be deleted.
    private static final Set<String> OVERLAPPING =
            Set.of(
                    "apiservices.apiregistration.k8s.io",
                    "customresourcedefinitions.apiextensions.k8s.io");

    private final Resource definitions;
    private final Function<ApiObject, Resource> objects;
    private final InstantSource clock;

    private final WorkQueue<Incarnation> queue;

    /// The definitions in the queue. None is added twice, because each attempt changes its
    /// definition, which would start the next attempt without a pause.
    private final Map<Incarnation, ApiObject> terminating = new ConcurrentHashMap<>();

    private record Incarnation(String name, String uid) {}

    /// @param definitions the resource of the definitions
    /// @param objects returns the objects of a definition, in their stored version
    CustomResourceDefinitionFinalizer(
            Resource definitions, Function<ApiObject, Resource> objects, InstantSource clock) {
        this.definitions = definitions;
        this.objects = objects;
        this.clock = clock;
        // No definition waits for another, because finalizers may hold its objects for ever.
        this.queue =
                new WorkQueue<>(
                        QueueThreads.virtual("definition-finalizer"),
                        Integer.MAX_VALUE,
                        BACKOFF,
                        this::process);
    }

    /// Begins to finalize those of the definitions that are terminating.
    void follow(List<ApiObject> present) {
        for (ApiObject definition : present) {
            var key = new Incarnation(definition.meta().name(), definition.meta().uid());
            if (isDue(definition.meta()) && terminating.putIfAbsent(key, definition) == null) {
                queue.add(key);
            }
        }
    }

    @Override
    public void close() {
        queue.close();
    }

    private static boolean isDue(ObjectMeta definition) {
        return definition.isTerminating() && definition.finalizers().contains(NAME);
    }

    private boolean process(Incarnation key) throws InterruptedException {
        finalizeDefinition(Objects.requireNonNull(terminating.get(key)));
        terminating.remove(key);
        return true;
    }

    /// Returns when the definition is finalized, by this gateway or another one.
    void finalizeDefinition(ApiObject definition) throws InterruptedException {
        Optional<ApiObject> current =
                update(definition, CustomResourceDefinitionCondition.DELETION_IN_PROGRESS, false);
        if (current.isEmpty()) {
            return;
        }
        if (OVERLAPPING.contains(definition.meta().name())) {
            var _ = update(definition, CustomResourceDefinitionCondition.OVERLAPPING, true);
            return;
        }
        if (DefinitionNames.isRefused(current.get().tree())) {
            var _ = update(definition, CustomResourceDefinitionCondition.NEVER_ESTABLISHED, true);
            return;
        }
        var deletion =
                new CustomResourceDeletion(
                        objects.apply(current.get()), () -> isPresent(definition));
        try {
            deletion.run();
        } catch (ApiException failure) {
            if (!failure.is(StatusReason.SERVER_TIMEOUT)) {
                String why = failure.status().message();
                var _ =
                        update(
                                definition,
                                CustomResourceDefinitionCondition.deletionFailed(why),
                                false);
            }
            throw failure;
        }
        var _ = update(definition, CustomResourceDefinitionCondition.DELETION_COMPLETED, true);
    }

    /// Whether the definition is still there, and not replaced by another one of the same name.
    private boolean isPresent(ApiObject definition) {
        return definitions
                .find(definition.name(), "")
                .filter(found -> isSame(definition, found.meta()))
                .isPresent();
    }

    private static boolean isSame(ApiObject definition, ObjectMeta current) {
        return current.uid().equals(definition.meta().uid()) && isDue(current);
    }

    /// Sets a condition of the definition, unless another gateway has finalized it already.
    ///
    /// @param completed whether to remove the finalizer too
    private Optional<ApiObject> update(
            ApiObject definition, CustomResourceDefinitionCondition condition, boolean completed) {
        try {
            return Optional.of(
                    definitions
                            .patch(
                                    CONTEXT,
                                    definition.name(),
                                    "status",
                                    current -> changed(definition, current, condition, completed),
                                    WriteOptions.DEFAULT)
                            .object());
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND);
            return Optional.empty();
        }
    }

    private ObjectNode changed(
            ApiObject definition,
            ObjectNode current,
            CustomResourceDefinitionCondition condition,
            boolean completed) {
        if (!isSame(definition, ObjectMeta.of(current))) {
            throw ApiErrors.notFound(
                    definitions.definition().resource().groupResource(), definition.meta().name());
        }
        ObjectNode changed = current.deepCopy();
        condition.setIn(changed, clock.instant());
        if (completed) {
            ObjectMeta meta = ObjectMeta.of(changed);
            List<String> left = new ArrayList<>(meta.finalizers());
            left.remove(NAME);
            meta.setFinalizers(left);
        }
        return changed;
    }
}
