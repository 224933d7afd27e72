package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.config.Activity;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceReflector;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.storage.ObjectStores;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.WritePrecondition;
import io.leme.gateway.webhook.ServiceResolver;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.TimeSlice;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Serves custom resources: watches their definitions, and publishes a new catalog after each
/// change. It works only on the definitions that have changed, and on those that wait for a name in
/// their groups.
///
/// Threads: one watches the definitions and publishes the catalogs. Terminating definitions are
/// left to the [CustomResourceDefinitionFinalizer].
public final class CustomResourceDefinitionController implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofSeconds(1);
    static final GroupVersionResource DEFINITIONS =
            new GroupVersionResource("apiextensions.k8s.io", "v1", "customresourcedefinitions");
    private static final RequestContext CONTEXT =
            RequestContext.GATEWAY.by("crd-status-controller");

    /// A watch with these options sends the most recent state, a bookmark, and then all changes.
    private static final ListOptions STATE_AND_CHANGES =
            ListOptions.of(LabelSelector.EVERYTHING, "", true);

    private static final long UNPUBLISHED = 0;

    private final DefinedKinds kinds;
    private final DefinitionNames names = new DefinitionNames();
    private final Consumer<ResourceCatalog> published;
    private final Resource definitions;
    private final InstantSource clock;
    private final Activity activity;
    private final ResourceReflector follower;
    private final CustomResourceDefinitionFinalizer finalizer;

    /// This has the resource versions of the definitions in the last catalog, by name. A definition
    /// whose change has failed is [#UNPUBLISHED], so that the next watch repeats the change.
    private final Map<String, Long> versions = new HashMap<>();

    private CustomResourceDefinitionController(
            ResourceCatalog builtIn,
            ResourceDependencies parts,
            ObjectStores stores,
            ServiceResolver services,
            Consumer<ResourceCatalog> published,
            Activity activity) {
        this.activity = activity;
        this.kinds = new DefinedKinds(builtIn, parts, stores, services, activity);
        this.published = published;
        this.clock = parts.clock();
        this.definitions = builtIn.find(DEFINITIONS).orElseThrow();
        this.finalizer =
                new CustomResourceDefinitionFinalizer(definitions, kinds::storedObjects, clock);
        this.follower =
                new ResourceReflector(
                        definitions,
                        STATE_AND_CHANGES,
                        new ResourceReflector.Pauses(PAUSE, PAUSE),
                        "custom-kinds",
                        this::follow);
    }

    /// Publishes the first catalog with the present definitions, and watches them from then on.
    ///
    /// @param builtIn the built-in kinds
    /// @param services finds those of conversion webhooks
    /// @param published receives each new catalog of built-in and custom kinds
    /// @param activity without upkeep, definitions get no status and are not finalized. Without
    ///   calls of servers, a kind with a conversion webhook is served in its storage version alone.
    /// @throws io.leme.machinery.meta.status.ApiException if the store can't be reached
    public static CustomResourceDefinitionController start(
            ResourceCatalog builtIn,
            ResourceDependencies parts,
            ObjectStores stores,
            ServiceResolver services,
            Consumer<ResourceCatalog> published,
            Activity activity) {
        var controller =
                new CustomResourceDefinitionController(
                        builtIn, parts, stores, services, published, activity);
        Map<String, Optional<ApiObject>> present = new HashMap<>();
        for (ApiObject each : controller.definitions.listReadable("", ListOptions.ALL).items()) {
            present.put(each.name().name(), Optional.of(each));
        }
        var _ = controller.publish(present);
        controller.follower.start();
        return controller;
    }

    @Override
    public void close() {
        follower.close();
        finalizer.close();
    }

    /// Takes all changes that have arrived together. It decides nothing before it has seen its own
    /// writes, because it could give a name away twice.
    private void follow(ObjectWatch open) throws InterruptedException {
        Map<String, Optional<ApiObject>> changes = new HashMap<>();
        // A definition that the initial state lacks has been deleted.
        versions.keySet().forEach(name -> changes.put(name, Optional.empty()));
        boolean hasState = false;
        long seen = 0;
        long written = 0;
        WatchSignal signal = open.next();
        while (true) {
            switch (signal) {
                case WatchSignal.Changed(var type, var object, _) -> {
                    changes.put(
                            object.name().name(),
                            type == WatchSignal.ChangeType.DELETED
                                    ? Optional.empty()
                                    : Optional.of(object));
                    seen = Math.max(seen, object.resourceVersion());
                }
                case WatchSignal.Bookmark(long revision, boolean endOfState) -> {
                    hasState |= endOfState;
                    seen = Math.max(seen, revision);
                }
                case WatchSignal.Failed _, WatchSignal.Ended _ -> {
                    return;
                }
            }
            WatchSignal ready = open.poll();
            if (ready == null && hasState && seen >= written) {
                // A client that waits for the condition Established must find the resource.
                List<DefinitionNames.Naming> namings = publish(changes);
                changes.clear();
                written = activity.maintains() ? write(namings) : 0;
            }
            signal = ready == null ? open.next() : ready;
        }
    }

    /// @param changes the newest states by name, which are empty for deleted definitions
    /// @return the new decisions about names
    private List<DefinitionNames.Naming> publish(Map<String, Optional<ApiObject>> changes) {
        changes.values().removeIf(each -> each.filter(this::isDone).isPresent());
        if (changes.isEmpty()) {
            return List.of();
        }
        var slice = new TimeSlice();
        changes.forEach((name, state) -> {
            versions.put(name, UNPUBLISHED);
            if (state.isEmpty()) {
                names.remove(name);
                kinds.remove(name);
            } else if (names.put(state.get())) {
                kinds.put(state.get());
            }
            slice.check();
        });
        List<DefinitionNames.Naming> namings = names.decide(clock.instant());
        for (DefinitionNames.Naming each : namings) {
            kinds.put(ApiObject.own(each.applied(), each.stored().resourceVersion()));
            slice.check();
        }
        published.accept(kinds.catalog());
        if (activity.maintains()) {
            finalizer.follow(changes.values().stream().flatMap(Optional::stream).toList());
        }
        changes.forEach((name, state) ->
                state.ifPresentOrElse(
                        each -> versions.put(name, each.resourceVersion()),
                        () -> versions.remove(name)));
        return namings;
    }

    private boolean isDone(ApiObject definition) {
        String name = definition.name().name();
        return versions.getOrDefault(name, UNPUBLISHED) == definition.resourceVersion()
                && !names.isWaiting(name);
    }

    /// Writes each status that differs. A definition that has changed meanwhile is left out,
    /// because its change leads to a new decision.
    ///
    /// @return the revision of the last write, or 0
    /// @throws ApiException the last failure, after all were tried
    private long write(List<DefinitionNames.Naming> namings) {
        long revision = 0;
        ApiException last = null;
        for (DefinitionNames.Naming each : namings) {
            if (each.isStored()) {
                continue;
            }
            try {
                Resource.Written result =
                        definitions.update(
                                CONTEXT,
                                each.stored().name(),
                                "status",
                                each.applied(),
                                WriteOptions.DEFAULT);
                revision = Math.max(revision, result.object().resourceVersion());
            } catch (ApiException failure) {
                if (!failure.is(StatusReason.CONFLICT) && !failure.is(StatusReason.NOT_FOUND)) {
                    last = failure;
                }
            }
        }
        if (last != null) {
            throw last;
        }
        return revision;
    }

    /// The definition by which a write was decided. The store may have a newer one already. While
    /// the write waited for admission or for the store, the definition may also have been deleted,
    /// and even replaced by another one of the same name.
    ///
    /// @param definitions the resource of the definitions
    /// @param resource whose objects are written
    /// @param uid of the definition
    /// @param generation of the definition, which counts the changes of its `spec`
    /// @param resourceVersion of the definition; [#NONE] if it admits no create
    record AdmittingDefinition(
            Resource definitions,
            GroupResource resource,
            String uid,
            long generation,
            long resourceVersion)
            implements WritePrecondition, AdmissionPlugin {
        /// No definition has this version.
        private static final long NONE = -1;

        static AdmittingDefinition of(
                Resource definitions, ApiObject definition, GroupResource resource) {
            ObjectMeta meta = definition.meta();
            return new AdmittingDefinition(
                    definitions,
                    resource,
                    meta.uid(),
                    meta.generation(),
                    meta.isTerminating() ? NONE : definition.resourceVersion());
        }

        /// A list is confirmed by revisions, while a get would transfer the schemas each time.
        @Override
        public long confirm() {
            return definitions.list("", ListOptions.ALL.named(resource.toString())).items().stream()
                    .filter(each -> isSame(each.meta()))
                    .findFirst()
                    .orElseThrow(this::outdated)
                    .resourceVersion();
        }

        private boolean isSame(ObjectMeta newest) {
            return newest.uid().equals(uid) && newest.generation() == generation;
        }

        private ApiException outdated() {
            return ApiErrors.retryLater(
                    "the definition of " + resource + " has changed; please try again");
        }

        @Override
        public void check(NamespacedName name, Optional<ObjectNode> definition) {
            ObjectMeta newest =
                    definition
                            .map(ObjectMeta::of)
                            .filter(meta -> meta.uid().equals(uid))
                            .orElseThrow(() ->
                                    ApiErrors.of(
                                            StatusReason.NOT_FOUND,
                                            "the server could not find the requested resource"));
            if (newest.isTerminating()) {
                throw refusal(name.name());
            }
            if (!isSame(newest)) {
                throw outdated();
            }
        }

        /// Refuses creates. It is installed while the definition is terminating.
        @Override
        public void mutate(AdmissionRequest request) {
            if (request.operation() == AdmissionRequest.Operation.CREATE) {
                throw refusal(request.name());
            }
        }

        private ApiException refusal(String name) {
            return ApiErrors.forbidden(
                    resource,
                    name,
                    "create not allowed while custom resource definition is terminating");
        }
    }
}
