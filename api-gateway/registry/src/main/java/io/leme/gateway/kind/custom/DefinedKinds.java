package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.config.Activity;
import io.leme.gateway.kind.custom.CustomResourceDefinitionController.AdmittingDefinition;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.SelectableField;
import io.leme.gateway.registry.VersionConversion;
import io.leme.gateway.registry.generic.ManagedFieldsTracker;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.registry.generic.StoredResource;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectStores;
import io.leme.gateway.webhook.ServiceResolver;
import io.leme.gateway.webhook.WebhookConnections;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes the resources and schemas of definitions, one definition at a time.
///
/// Threads: the one that builds the catalogs. Any may call [#storedObjects].
final class DefinedKinds {
    private static final Logger LOG = LoggerFactory.getLogger(DefinedKinds.class);
    private static final GroupVersionKind METADATA =
            new GroupVersionKind("meta.k8s.io", "v1", "ObjectMeta");

    private final ResourceCatalog builtIn;
    private final ResourceDependencies parts;
    private final CustomResourceStores stores;
    private final WebhookConnections webhooks;
    private final Activity activity;
    private final ObjectSchema metadata;

    /// The keys of both maps are the names of definitions.
    private final Map<String, DefinitionGeneration> generations = new HashMap<>();

    private final Map<String, GroupResource> resourceNames = new HashMap<>();
    private ResourceCatalog catalog;

    DefinedKinds(
            ResourceCatalog builtIn,
            ResourceDependencies parts,
            ObjectStores stores,
            ServiceResolver services,
            Activity activity) {
        this.builtIn = builtIn;
        this.catalog = builtIn;
        this.parts = parts;
        this.stores = new CustomResourceStores(stores);
        this.webhooks = new WebhookConnections(services);
        this.activity = activity;
        this.metadata = parts.schemas().find(METADATA).orElseThrow();
    }

    /// Returns the built-in and the custom resources.
    ResourceCatalog catalog() {
        return catalog;
    }

    /// @param definition with the status that it should have
    void put(ApiObject definition) {
        String name = definition.name().name();
        stores.add(name);
        if (DefinitionNames.isRefused(definition.tree())) {
            withdraw(name);
            return;
        }
        try {
            replace(name, serve(DefinitionNames.served(definition)));
        } catch (IllegalArgumentException unusable) {
            LOG.warn(
                    "Custom resource definition {} is not served: {}", name, unusable.getMessage());
            withdraw(name);
        }
    }

    /// Forgets a deleted definition.
    void remove(String name) {
        withdraw(name);
        stores.remove(name);
    }

    private void withdraw(String name) {
        replace(name, List.of());
        end(generations.remove(name));
    }

    private void replace(String name, List<Resource> versions) {
        GroupResource before = resourceNames.remove(name);
        if (before != null) {
            catalog = catalog.withCustom(before, List.of());
        }
        if (!versions.isEmpty()) {
            GroupResource resource = versions.getFirst().definition().resource().groupResource();
            resourceNames.put(name, resource);
            catalog = catalog.withCustom(resource, versions);
        }
    }

    private void end(@Nullable DefinitionGeneration generation) {
        if (generation != null) {
            generation.endAt(Long.MAX_VALUE);
            parts.schemas().removeCustom(generation.structures());
        }
    }

    private List<Resource> serve(ApiObject definition) {
        List<Resource> resources = new ArrayList<>();
        DefinitionGeneration generation = generation(definition);
        ObjectNode tree = generation.shared(definition.tree());
        CustomResourceDefinitionVersion stored = CustomResourceDefinitionVersion.stored(tree);
        GroupResource resource = stored.definition().resource().groupResource();
        var admitting =
                AdmittingDefinition.of(
                        builtIn.find(CustomResourceDefinitionController.DEFINITIONS).orElseThrow(),
                        definition,
                        resource);
        ObjectStore objects =
                stores.of(definition.name().name(), generation.strategy(stored))
                        .withPrecondition(admitting);
        // Field managers may have written in versions that are no longer served.
        Map<String, VersionConversion> conversions = new HashMap<>();
        for (CustomResourceDefinitionVersion version : stored.all()) {
            conversions.put(
                    version.kind().apiVersion(),
                    isMigrated(tree, version, stored)
                            ? VersionConversion.NONE
                            : conversion(generation, tree, version, stored));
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
                            conversion(generation, tree, version, stored),
                            isMigrated(tree, version, stored),
                            !convertible);
            resources.add(
                    new StoredResource(
                            generation.strategy(version),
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
        DefinitionGeneration known = generations.get(definition.name().name());
        if (known != null && known.isOf(definition)) {
            return known;
        }
        var next = new DefinitionGeneration(definition, parts, metadata);
        if (definition.meta().generation() > 1
                || (known != null && known.uid().equals(next.uid()))) {
            ObjectStore objects =
                    stores.of(
                            definition.name().name(),
                            strategy(CustomResourceDefinitionVersion.stored(definition.tree())));
            long revision = objects.currentRevision();
            // A client may resume a watch from before a change that this gateway has not seen.
            long first = Math.min(revision, definition.resourceVersion());
            if (known != null && known.uid().equals(next.uid())) {
                first =
                        ServedForms.areAlike(known, next, objects)
                                ? known.firstRevision()
                                : revision;
                known.endAt(revision);
            }
            // Without progress, the cache of a quiet kind would never reach the revision.
            next.beginAt(objects.supportsProgress() ? first : 0);
        }
        parts.schemas().putCustom(next.structures());
        end(generations.put(definition.name().name(), next));
        return next;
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
            DefinitionGeneration generation,
            ObjectNode definition,
            CustomResourceDefinitionVersion served,
            CustomResourceDefinitionVersion stored) {

        if (!hasWebhook(definition) || !activity.callsServers()) {
            return new NoneConversion(served.groupVersion(), stored.groupVersion());
        }
        return new WebhookConversion(
                generation.webhook(stored.kind(), webhooks, parts.random()),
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
    Resource storedObjects(ApiObject definition) {
        CustomResourceStrategy strategy =
                strategy(CustomResourceDefinitionVersion.stored(definition.tree()));
        return new StoredResource(strategy, stores.of(definition.name().name(), strategy), parts);
    }
}
