package io.leme.gateway.registry.generic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.DeleteOutcome;
import io.leme.gateway.registry.ObjectForm;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceList;
import io.leme.gateway.registry.ResourceStrategy;
import io.leme.gateway.registry.SubresourceAction;
import io.leme.gateway.registry.SubresourceView;
import io.leme.gateway.registry.VersionConversion;
import io.leme.gateway.registry.generic.UpdateOperation.DesiredState;
import io.leme.gateway.registry.generic.UpdateOperation.Mode;
import io.leme.gateway.registry.generic.UpdateOperation.UpdateRequest;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.WriteAuthor;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// All verbs of a kind that is kept in a store, driven by its strategy. This is the `Store` of
/// kube-apiserver's generic registry.
public final class StoredResource implements Resource {
    private final ResourceContext resource;
    private final Map<String, SubresourceAction> actions;
    private final ObjectDecoder decoder;
    private final ReadOperations reads;
    private final CreateOperation creation;
    private final UpdateOperation updates;
    private final DeleteOperation deletion;

    /// The stored version of a kind.
    ///
    /// @param store of objects of the strategy's kind
    public StoredResource(
            ResourceStrategy strategy, ObjectStore store, ResourceDependencies dependencies) {
        this(strategy, store, dependencies, Map.of());
    }

    /// A version of a kind with a strategy of its own.
    ///
    /// @param store of objects in that version
    /// @param ownership tracks `managedFields` of objects in that version
    public StoredResource(
            ResourceStrategy strategy,
            ObjectStore store,
            ManagedFieldsTracker ownership,
            ResourceDependencies dependencies) {
        this(ResourceContext.of(strategy, store, ownership, dependencies), Map.of());
    }

    /// The stored version of a kind whose subresources have actions.
    ///
    /// @param actions by the names of their subresources
    public StoredResource(
            ResourceStrategy strategy,
            ObjectStore store,
            ResourceDependencies dependencies,
            Map<String, SubresourceAction> actions) {
        var ownership =
                new ManagedFieldsTracker(dependencies.schemas(), strategy.definition().kind());
        this(ResourceContext.of(strategy, store, ownership, dependencies), actions);
    }

    private StoredResource(ResourceContext resource, Map<String, SubresourceAction> actions) {
        this.resource = resource;
        this.actions = Map.copyOf(actions);
        this.decoder = new ObjectDecoder(resource.dependencies().schemas());
        this.reads = new ReadOperations(resource);
        this.creation = new CreateOperation(resource);
        this.updates = new UpdateOperation(resource, creation);
        this.deletion = new DeleteOperation(resource);
    }

    /// The objects of this resource in its own version and in a second one.
    ///
    /// @param strategy rules of writes through the second version, for objects in the stored one
    public List<Resource> withVersion(
            ResourceDefinition second, VersionConversion conversion, ResourceStrategy strategy) {
        Map<String, VersionConversion> conversions =
                Map.of(
                        definition().kind().apiVersion(),
                        VersionConversion.NONE,
                        second.kind().apiVersion(),
                        conversion);
        return List.of(
                as(definition(), resource.strategy(), conversions),
                as(second, strategy, conversions));
    }

    /// The same objects in another version, for readers.
    public StoredResource as(ResourceDefinition definition, VersionConversion conversion) {
        return as(
                definition,
                resource.strategy(),
                Map.of(definition.kind().apiVersion(), conversion));
    }

    private StoredResource as(
            ResourceDefinition definition,
            ResourceStrategy strategy,
            Map<String, VersionConversion> conversions) {
        var ownership =
                new ManagedFieldsTracker(
                        resource.dependencies().schemas(), definition.kind(), conversions);
        return new StoredResource(
                new ResourceContext(
                        definition,
                        strategy,
                        ownership.conversion(definition.kind().apiVersion()),
                        resource.store(),
                        ownership,
                        resource.dependencies()),
                actions);
    }

    @Override
    public ResourceDefinition definition() {
        return resource.definition();
    }

    @Override
    public Optional<ObjectForm> form() {
        VersionConversion conversion =
                resource.ownership().conversion(definition().kind().apiVersion());
        return Optional.of(
                new ObjectForm(
                        resource.strategy().keyPrefix(),
                        conversion,
                        resource.strategy()::defaults,
                        conversion.storedKind(resource.strategy().definition().kind()),
                        resource.strategy().returnsDeletedObject()));
    }

    @Override
    public void confirmDefinition() {
        resource.store().confirmDefinition();
    }

    @Override
    public Resource at(long revision, Runnable onUnreadable) {
        return new StoredResource(resource.at(revision, onUnreadable), Map.of());
    }

    @Override
    public ApiObject get(NamespacedName name, String resourceVersion) {
        return reads.get(name, resourceVersion);
    }

    @Override
    public ApiObject get(NamespacedName name, String subresource, String resourceVersion) {
        ApiObject object = reads.get(name, resourceVersion);
        return resource.strategy()
                .view(subresource)
                .map(view -> ApiObject.own(view.read(object.tree()), object.resourceVersion()))
                .orElse(object);
    }

    @Override
    public ResourceList list(String namespace, ListOptions options) {
        return list(namespace, options, OnUnreadable.FAIL);
    }

    @Override
    public ResourceList list(String namespace, ListOptions options, OnUnreadable onUnreadable) {
        return reads.list(namespace, options, onUnreadable);
    }

    @Override
    public ResourceList listLazily(
            String namespace, ListOptions options, OnUnreadable onUnreadable) {
        return reads.listLazily(namespace, options, onUnreadable);
    }

    @Override
    public ObjectStore stored() {
        return resource.store().unconverted();
    }

    @Override
    public ObjectWatch watch(String namespace, ListOptions options) {
        return reads.watch(namespace, options, OnUnreadable.FAIL);
    }

    @Override
    public ObjectWatch watchWithPlaceholders(String namespace, ListOptions options) {
        return reads.watch(namespace, options, OnUnreadable.REPORT);
    }

    @Override
    public ObjectWatch watchStored(String namespace, ListOptions options) {
        return reads.watchStored(namespace, options);
    }

    @Override
    public ApiObject create(
            RequestContext context, String namespace, ObjectNode object, WriteOptions options) {
        if (context.isDirect()) {
            return direct(
                    context,
                    "create",
                    to -> to.create(context.audited(), namespace, object, options));
        }
        return creation.create(context, namespace, object, options);
    }

    @Override
    public Written update(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectNode object,
            WriteOptions options) {
        if (context.isDirect()) {
            return direct(
                    context,
                    "update",
                    to -> to.update(context.audited(), name, subresource, object, options));
        }
        updates.requireMatchingUrl(name, ObjectMeta.of(object));
        return write(
                new UpdateRequest(
                        context, name, subresource, _ -> object.deepCopy(), Mode.REPLACE, options));
    }

    @Override
    public Written patch(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectPatch patch,
            WriteOptions options) {
        if (context.isDirect()) {
            return direct(
                    context,
                    "patch",
                    to -> to.patch(context.audited(), name, subresource, patch, options));
        }
        var patching = new RequestPatch(resource, decoder, patch, kindOf(subresource), options);
        DesiredState desired =
                current ->
                        patching.applyTo(
                                current.orElseThrow(() -> resource.notFound(name)), context);
        Mode mode = actions.containsKey(subresource) ? Mode.SUBRESOURCE : Mode.PATCH;
        return write(new UpdateRequest(context, name, subresource, desired, mode, options));
    }

    @Override
    public Written apply(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectNode configuration,
            WriteOptions options) {
        if (context.isDirect()) {
            return direct(
                    context,
                    "patch",
                    to -> to.apply(context.audited(), name, subresource, configuration, options));
        }
        boolean viewed = resource.strategy().view(subresource).isPresent();
        ResourceContext written = viewed ? resource.withKind(kindOf(subresource)) : resource;
        var applied = new ServerSideApply(written, decoder, subresource, configuration, options);
        return write(new UpdateRequest(context, name, subresource, applied, Mode.APPLY, options));
    }

    @Override
    public void rewrite(NamespacedName name) {
        updates.rewrite(name);
    }

    /// Updates the object, through the view of the subresource if it has one.
    private Written write(UpdateRequest request) {
        Optional<SubresourceView> view = resource.strategy().view(request.subresource());
        if (view.isEmpty()) {
            return updates.update(request);
        }
        ResourceContext viewContext = resource.withKind(kindOf(request.subresource()));
        SubresourceViewUpdate through =
                new SubresourceViewUpdate(view.get(), resource, viewContext, updates);
        ApiObject object = updates.update(through.of(request)).object();
        return new Written(
                ApiObject.own(view.get().show(object.tree()), object.resourceVersion()), false);
    }

    /// The kind that a write to a subresource produces. An action, such as `binding`, changes the
    /// object itself.
    private GroupVersionKind kindOf(String subresource) {
        if (actions.containsKey(subresource)) {
            return resource.definition().kind();
        }
        return resource.definition()
                .subresource(subresource)
                .map(ResourceDefinition.Subresource::kind)
                .orElse(resource.definition().kind());
    }

    @Override
    public ObjectNode act(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectNode body,
            WriteOptions options) {
        if (context.isDirect()) {
            return direct(
                    context,
                    "create",
                    to -> to.act(context.audited(), name, subresource, body, options));
        }
        SubresourceAction action = actions.get(subresource);
        if (action == null) {
            throw ApiErrors.methodNotSupported(resource.groupResource(), "create");
        }
        creation.placeInNamespace(ObjectMeta.of(body), name.namespace());
        creation.admitAction(context, name, subresource, body, options);
        return action.perform(context, name, body, options);
    }

    @Override
    public DeleteOutcome delete(
            RequestContext context, NamespacedName name, ApiDeleteOptions options) {
        if (context.isDirect()) {
            return direct(context, "delete", to -> to.delete(context.audited(), name, options));
        }
        return deletion.delete(context, name, options);
    }

    @Override
    public DeleteOutcome deleteUnreadable(NamespacedName name, boolean dryRun) {
        return deletion.deleteUnreadable(name, dryRun);
    }

    @Override
    public ResourceList deleteCollection(
            RequestContext context,
            String namespace,
            ListOptions selection,
            ApiDeleteOptions options) {
        if (context.isDirect()) {
            return direct(
                    context,
                    "deletecollection",
                    to -> to.deleteCollection(context.audited(), namespace, selection, options));
        }
        options.requireValidForCollection();
        // The response reads the later pages again, at the revision of the first.
        ResourceList listed = listLazily(namespace, selection);
        for (ApiObject object : listed.all()) {
            try {
                var _ =
                        RequestMemory.temporarily(
                                () -> deletion.delete(context, object.name(), options));
            } catch (ApiException failure) {
                failure.throwUnless(StatusReason.NOT_FOUND);
            }
        }
        return listed;
    }

    /// Audits a write of the gateway itself, and names its author.
    private <T> T direct(RequestContext context, String verb, Function<Resource, T> write) {
        return WriteAuthor.of(context.requester(), context.client(), verb)
                .around(() -> write.apply(resource.dependencies().audit().around(this)));
    }
}
