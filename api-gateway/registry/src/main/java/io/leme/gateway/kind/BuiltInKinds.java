package io.leme.gateway.kind;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.NamespaceLifecycle;
import io.leme.gateway.kind.action.PodActions;
import io.leme.gateway.kind.core.ConfigMapStrategy;
import io.leme.gateway.kind.core.EventStrategy;
import io.leme.gateway.kind.core.EventsV1Conversion;
import io.leme.gateway.kind.core.LeaseStrategy;
import io.leme.gateway.kind.core.NamespaceStrategy;
import io.leme.gateway.kind.core.SecretStrategy;
import io.leme.gateway.kind.core.ServiceAccountStrategy;
import io.leme.gateway.kind.network.ServiceAllocator;
import io.leme.gateway.kind.network.ServiceDefaultsOnRead;
import io.leme.gateway.kind.network.ServiceNetwork;
import io.leme.gateway.kind.network.ServiceRules;
import io.leme.gateway.kind.network.allocation.Allocators;
import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.stored.StorageVersions;
import io.leme.gateway.kind.workload.AutoscalingV1Conversion;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceStrategy;
import io.leme.gateway.registry.SelectableField;
import io.leme.gateway.registry.SubresourceAction;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.registry.generic.StoredResource;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectStores;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.StoredType;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Connects the built-in kinds with their stores: those that have a strategy class, and those that
/// the table of kinds describes.
public final class BuiltInKinds {
    private final ResourceDependencies dependencies;
    private final ObjectStores stores;
    private final Map<GroupVersionKind, ObjectStore> opened = new HashMap<>();
    private final List<Resource> resources = new ArrayList<>();

    private final Map<String, SubresourceAction> accountActions;

    private BuiltInKinds(
            ResourceDependencies dependencies,
            ObjectStores stores,
            Map<String, SubresourceAction> accountActions) {
        this.dependencies = dependencies;
        this.stores = stores;
        this.accountActions = Map.copyOf(accountActions);
    }

    /// @param dependencies its admission plugins run after [NamespaceLifecycle]
    public static ResourceCatalog catalog(ResourceDependencies dependencies, ObjectStores stores) {
        return serve(dependencies, stores, ServiceNetwork.STANDARD, Map.of()).catalog();
    }

    /// The catalog of the built-in kinds, and the dependencies for further kinds.
    public record Served(
            ResourceCatalog catalog,
            ResourceDependencies dependencies,
            ServiceAllocator services) {}

    /// @param dependencies its admission plugins run after [NamespaceLifecycle]
    /// @param services network of the services' addresses
    /// @param accountActions actions of service accounts, by subresource
    public static Served serve(
            ResourceDependencies dependencies,
            ObjectStores stores,
            ServiceNetwork services,
            Map<String, SubresourceAction> accountActions) {
        return serve(dependencies, stores, services, accountActions, true);
    }

    /// @param namespaceLifecycle false to leave [NamespaceLifecycle] out
    public static Served serve(
            ResourceDependencies dependencies,
            ObjectStores stores,
            ServiceNetwork services,
            Map<String, SubresourceAction> accountActions,
            boolean namespaceLifecycle) {
        NamespaceStrategy namespaces = new NamespaceStrategy();
        BuiltInKinds withoutLifecycle = new BuiltInKinds(dependencies, stores, accountActions);
        ObjectStore namespaceStore = withoutLifecycle.open(namespaces, List.of());
        var lifecycle =
                new NamespaceLifecycle(
                        name -> find(namespaceStore, name, new ReadVersion.Any()),
                        name -> find(namespaceStore, name, new ReadVersion.MostRecent()),
                        name -> namespaceStore.key(new NamespacedName("", name)),
                        dependencies.clock());
        ResourceDependencies guarded =
                namespaceLifecycle ? dependencies.withFirstPlugin(lifecycle) : dependencies;
        BuiltInKinds kinds = new BuiltInKinds(guarded, stores, accountActions);
        kinds.resources.add(new StoredResource(namespaces, namespaceStore, guarded));
        kinds.addStrategies();
        Allocators allocators =
                Allocators.open(
                        services.ranges(),
                        services.nodePorts(),
                        stores,
                        kind -> Optional.ofNullable(kinds.opened.get(kind)),
                        guarded.clock());
        var allocator = new ServiceAllocator(services, allocators, guarded.random());
        kinds.addTableKinds(allocator);
        kinds.resources.sort(
                Comparator.comparingInt((Resource each) ->
                                DiscoveryGroupOrder.of(each.definition().resource()))
                        .thenComparing(each -> each.definition().resource().resource()));
        return new Served(new ResourceCatalog(kinds.resources), guarded, allocator);
    }

    private void addStrategies() {
        for (ResourceStrategy strategy :
                List.of(new ConfigMapStrategy(), new SecretStrategy(), new LeaseStrategy())) {
            resources.add(new StoredResource(strategy, open(strategy, List.of()), dependencies));
        }
        ResourceStrategy accounts = new ServiceAccountStrategy();
        resources.add(
                new StoredResource(
                        accounts, open(accounts, List.of()), dependencies, accountActions));
        ObjectSchema event = schema(new GroupVersionKind("", "v1", "Event"));
        EventStrategy strategy = new EventStrategy(event, false);
        EventsV1Conversion view = new EventsV1Conversion();
        ResourceDefinition viewed = view.definition(strategy.definition());
        StoredResource core =
                new StoredResource(
                        strategy, open(strategy, viewed.selectableFields()), dependencies);
        resources.addAll(
                core.withVersion(viewed, view.conversion(), new EventStrategy(event, true)));
    }

    private void addTableKinds(ServiceAllocator allocator) {
        TableDrivenStrategy.Tables tables =
                TableDrivenStrategy.Tables.load(dependencies.features());
        var ofServices = new ServiceRules(allocator);
        for (KindRow row : KindTable.load(dependencies.features())) {
            GroupVersionKind kind = row.definition().kind();

            KindRules rules =
                    KindRulesByName.of(
                            kind.kind(), ofServices, dependencies.clock(), dependencies.features());
            var strategy = new TableDrivenStrategy(row, schema(kind), tables, rules);
            ObjectStore objects = open(strategy, List.of());
            StoredResource resource =
                    kind.kind().equals("Pod")
                            ? new StoredResource(
                                    strategy, objects, dependencies, podActions().byName())
                            : new StoredResource(strategy, objects, dependencies);
            if (kind.kind().equals("HorizontalPodAutoscaler")) {
                AutoscalingV1Conversion view =
                        new AutoscalingV1Conversion(new ObjectDecoder(dependencies.schemas()));
                resources.addAll(
                        resource.withVersion(
                                view.definition(row.definition()), view.conversion(), strategy));
            } else if (kind.kind().equals("Service")) {
                resources.add(
                        resource.as(
                                row.definition(), new ServiceDefaultsOnRead(allocator.network())));
            } else {
                resources.add(resource);
            }
        }
    }

    private ObjectSchema schema(GroupVersionKind kind) {
        return dependencies
                .schemas()
                .find(kind)
                .orElseThrow(() -> new IllegalStateException("no schema: " + kind));
    }

    private PodActions podActions() {
        return new PodActions(
                () -> served("pods"), () -> served("poddisruptionbudgets"), dependencies.clock());
    }

    private Resource served(String plural) {
        return resources.stream()
                .filter(each -> each.definition().resource().resource().equals(plural))
                .findFirst()
                .orElseThrow();
    }

    /// @param alsoSelectable selectable fields of other versions with the same store
    private ObjectStore open(ResourceStrategy strategy, List<SelectableField> alsoSelectable) {
        ResourceDefinition definition = strategy.definition();
        List<SelectableField> fields = new ArrayList<>(definition.selectableFields());
        fields.addAll(alsoSelectable);
        ObjectStore objects =
                stores.open(
                        new StoredType(
                                        definition.resource().groupResource(),
                                        definition.kind(),
                                        strategy.keyPrefix(),
                                        (object, label) ->
                                                SelectableField.text(fields, object, label))
                                .withFieldLabels(
                                        () -> fields.stream().map(SelectableField::label).toList())
                                .withForms(StorageVersions.of(strategy, dependencies.schemas())));
        opened.put(definition.kind(), objects);
        return objects;
    }

    private static Optional<ObjectNode> find(
            ObjectStore namespaces, String name, ReadVersion version) {
        return namespaces.get(new NamespacedName("", name), version).map(ApiObject::tree);
    }
}
