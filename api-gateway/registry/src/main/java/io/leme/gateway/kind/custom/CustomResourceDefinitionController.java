package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.config.Activity;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceReflector;
import io.leme.gateway.registry.SelectableField;
import io.leme.gateway.registry.VersionConversion;
import io.leme.gateway.registry.generic.ManagedFieldsTracker;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.registry.generic.StoredResource;
import io.leme.gateway.storage.CreatePrecondition;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectStores;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.webhook.ServiceResolver;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves custom resources: watches their definitions, and publishes a new catalog after each
/// change.
///
/// Threads: one watches the definitions and publishes the catalogs. Terminating definitions are
/// left to the [CustomResourceDefinitionFinalizer].
public final class CustomResourceDefinitionController implements AutoCloseable {
    private static final Logger LOG =
            LoggerFactory.getLogger(CustomResourceDefinitionController.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final GroupVersionResource DEFINITIONS =
            new GroupVersionResource("apiextensions.k8s.io", "v1", "customresourcedefinitions");
    private static final GroupVersionKind METADATA =
            new GroupVersionKind("meta.k8s.io", "v1", "ObjectMeta");

    private final ResourceCatalog builtIn;
    private final ResourceDependencies parts;
    private final CustomResourceStores stores;
    private final Consumer<ResourceCatalog> published;
    private final Resource definitions;
    private final ObjectSchema metadata;
    private final Activity activity;
    private final ConversionWebhookCache webhooks;
    private final ResourceReflector follower;
    private final CustomResourceDefinitionFinalizer finalizer;

    /// By the uid of the definition.
    private final Map<String, DefinitionGeneration> generations = new HashMap<>();

    /// Resource versions of the definitions in the last catalog. A watch reports each definition
    /// separately, but one catalog contains all of them. Written by the starting thread, then only
    /// by the thread that watches definitions.
    private volatile List<Long> publishedVersions = List.of();

    private CustomResourceDefinitionController(
            ResourceCatalog builtIn,
            ResourceDependencies parts,
            ObjectStores stores,
            ServiceResolver services,
            Consumer<ResourceCatalog> published,
            Activity activity) {
        this.activity = activity;
        this.builtIn = builtIn;
        this.parts = parts;
        this.stores = new CustomResourceStores(stores);
        this.published = published;
        this.definitions = builtIn.find(DEFINITIONS).orElseThrow();
        this.webhooks = new ConversionWebhookCache(services, parts.random());
        this.metadata = parts.schemas().find(METADATA).orElseThrow();
        this.finalizer =
                new CustomResourceDefinitionFinalizer(
                        definitions, this::storedObjects, parts.clock());
        this.follower =
                new ResourceReflector(
                        definitions,
                        ListOptions.ALL,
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
        CustomResourceDefinitionController kinds =
                new CustomResourceDefinitionController(
                        builtIn, parts, stores, services, published, activity);
        kinds.publish(
                DefinitionStatuses.read(kinds.definitions, parts.clock().instant()).decided());
        kinds.follower.start();
        return kinds;
    }

    @Override
    public void close() {
        follower.close();
        finalizer.close();
    }

    private void follow(ObjectWatch open) throws InterruptedException {
        while (open.next() instanceof WatchSignal.Changed) {
            var statuses = DefinitionStatuses.read(definitions, parts.clock().instant());
            // First, so that a client that waits for the condition Established finds the resource.
            publish(statuses.decided());
            if (activity.maintains()) {
                statuses.write(definitions);
            }
        }
    }

    private void publish(List<ApiObject> present) {
        List<Long> versions = present.stream().map(ApiObject::resourceVersion).toList();
        if (versions.equals(publishedVersions)) {
            return;
        }
        List<Resource> resources = new ArrayList<>(builtIn.all());
        Map<GroupVersionKind, ObjectSchema> schemas = new HashMap<>();
        for (ApiObject definition : present) {
            if (DefinitionNames.isRefused(definition.tree())) {
                continue;
            }
            try {
                resources.addAll(serve(DefinitionNames.served(definition), schemas));
            } catch (IllegalArgumentException unusable) {
                LOG.warn(
                        "Custom resource definition {} is not served: {}",
                        definition.name(),
                        unusable.getMessage());
            }
        }
        endDeleted(present);
        webhooks.evictUnused();
        parts.schemas().replaceCustom(schemas);
        published.accept(new ResourceCatalog(resources));
        publishedVersions = versions;
        if (activity.maintains()) {
            finalizer.follow(present);
        }
    }

    private List<Resource> serve(
            ApiObject definition, Map<GroupVersionKind, ObjectSchema> schemas) {
        List<Resource> resources = new ArrayList<>();
        DefinitionGeneration generation = generation(definition);
        ObjectNode tree = generation.shared(definition.tree());
        CustomResourceDefinitionVersion stored = CustomResourceDefinitionVersion.stored(tree);
        GroupResource resource = stored.definition().resource().groupResource();
        var admitting = AdmittingDefinition.of(definition, resource);
        ObjectStore objects = stores.of(strategy(stored)).withPrecondition(admitting);
        // Field managers may have written in versions that are no longer served.
        Map<String, VersionConversion> conversions = new HashMap<>();
        for (CustomResourceDefinitionVersion version : stored.all()) {
            schemas.put(version.kind(), version.schema(metadata));
            conversions.put(
                    version.kind().apiVersion(),
                    isMigrated(tree, version, stored)
                            ? VersionConversion.NONE
                            : conversion(tree, version, stored));
        }
        ResourceDependencies guarded =
                definition.meta().isTerminating() ? parts.withFirstPlugin(admitting) : parts;
        List<SelectableField> fields = new ArrayList<>();
        boolean convertible = activity.callsServers() || !hasWebhook(tree);
        for (CustomResourceDefinitionVersion version :
                convertible ? CustomResourceDefinitionVersion.served(tree) : List.of(stored)) {
            if (builtIn.find(version.definition().resource()).isPresent()) {
                // As in kube-apiserver, a built-in resource of the same name is served instead.
                continue;
            }

            fields.addAll(version.definition().selectableFields());
            var route =
                    new CustomResourceCodec.Route(
                            version.kind().apiVersion(),
                            stored.kind().apiVersion(),
                            conversion(tree, version, stored),
                            isMigrated(tree, version, stored),
                            !convertible);
            resources.add(
                    new StoredResource(
                            strategy(version),
                            generation.serve(
                                    objects, route, version.definition().selectableFields()),
                            new ManagedFieldsTracker(
                                    parts.schemas(),
                                    version.kind(),
                                    conversions,
                                    conversions.size() > 1 || definition.meta().generation() > 1,
                                    stored.versionsWithStatus()),
                            guarded));
        }
        stores.setSelectable(resource, fields);
        return resources;
    }

    /// Begins a new generation if the definition has another `spec` than before.
    private DefinitionGeneration generation(ApiObject definition) {
        DefinitionGeneration known = generations.get(definition.meta().uid());
        if (known != null && known.isOf(definition)) {
            return known;
        }
        long first = 0;
        if (known != null) {
            ObjectStore objects =
                    stores.of(strategy(CustomResourceDefinitionVersion.stored(definition.tree())));
            long revision = objects.currentRevision();
            known.endAt(revision);
            // Without progress, the cache of a quiet kind would never reach the revision.
            first = objects.supportsProgress() ? revision : 0;
        }
        var next = new DefinitionGeneration(definition, first, parts.schemas().settled());
        generations.put(definition.meta().uid(), next);
        return next;
    }

    private void endDeleted(List<ApiObject> present) {
        Map<String, DefinitionGeneration> deleted = new HashMap<>(generations);
        present.forEach(each -> deleted.remove(each.meta().uid()));
        deleted.values().forEach(each -> each.endAt(Long.MAX_VALUE));
        generations.keySet().removeAll(deleted.keySet());
    }

    /// Whether the definition says that all objects are stored in the served version.
    private static boolean isMigrated(
            ObjectNode definition,
            CustomResourceDefinitionVersion served,
            CustomResourceDefinitionVersion stored) {
        return served.kind().equals(stored.kind())
                && definition.at("/status/storedVersions").size() <= 1;
    }

    /// The conversion between the served and the storage version, without pruning.
    private VersionConversion conversion(
            ObjectNode definition,
            CustomResourceDefinitionVersion served,
            CustomResourceDefinitionVersion stored) {

        if (!hasWebhook(definition) || !activity.callsServers()) {
            return new NoneConversion(served.groupVersion(), stored.groupVersion());
        }
        return new WebhookConversion(
                webhooks.clientFor(stored.kind(), definition.at("/spec/conversion/webhook")),
                served.groupVersion().toString(),
                stored.groupVersion().toString());
    }

    private static boolean hasWebhook(ObjectNode definition) {
        return definition.at("/spec/conversion/strategy").asText("").equals("Webhook");
    }

    private CustomResourceStrategy strategy(CustomResourceDefinitionVersion version) {
        return new CustomResourceStrategy(version, parts.schemas().settled(), parts.nanoTime());
    }

    /// The objects of a definition in their stored version, for the finalizer.
    private Resource storedObjects(ApiObject definition) {
        CustomResourceStrategy strategy =
                strategy(CustomResourceDefinitionVersion.stored(definition.tree()));
        return new StoredResource(strategy, stores.of(strategy), parts);
    }

    /// The definition by which a create was admitted. While it waited for admission or for the
    /// store, the definition may have been deleted, and even replaced by another one of the same
    /// name.
    ///
    /// @param resource whose objects are created
    /// @param uid of the definition
    /// @param resourceVersion of the definition; [#NONE] if it admits no create
    record AdmittingDefinition(GroupResource resource, String uid, long resourceVersion)
            implements CreatePrecondition, AdmissionPlugin {
        /// No definition has this version.
        private static final long NONE = -1;

        static AdmittingDefinition of(ApiObject definition, GroupResource resource) {
            return new AdmittingDefinition(
                    resource,
                    definition.meta().uid(),
                    definition.meta().isTerminating() ? NONE : definition.resourceVersion());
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

    /// A snapshot of the stored definitions, with the desired status of each.
    private record DefinitionStatuses(List<ApiObject> stored, List<ApiObject> decided) {
        private static final RequestContext CONTEXT =
                RequestContext.GATEWAY.by("crd-status-controller");

        static DefinitionStatuses read(Resource definitions, Instant now) {
            List<ApiObject> stored = definitions.listReadable("", ListOptions.ALL).items();
            return new DefinitionStatuses(stored, DefinitionNames.decide(stored, now));
        }

        /// Writes each status that differs. A definition that has changed meanwhile is left out,
        /// because its change leads to a new decision.
        ///
        /// @throws ApiException the last failure, after all were tried
        void write(Resource definitions) {
            ApiException last = null;
            for (int i = 0; i < stored.size(); i++) {
                ApiObject definition = decided.get(i);
                if (definition.tree().path("status").equals(stored.get(i).tree().path("status"))) {
                    continue;
                }
                try {
                    definitions.update(
                            CONTEXT,
                            definition.name(),
                            "status",
                            definition.copy(),
                            WriteOptions.DEFAULT);
                } catch (ApiException failure) {
                    if (!failure.is(StatusReason.CONFLICT) && !failure.is(StatusReason.NOT_FOUND)) {
                        last = failure;
                    }
                }
            }
            if (last != null) {
                throw last;
            }
        }
    }
}
