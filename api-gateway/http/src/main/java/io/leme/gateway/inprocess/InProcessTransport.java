package io.leme.gateway.inprocess;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.audit.AuditedObject;
import io.leme.gateway.audit.RequestAudit;
import io.leme.gateway.authz.Action;
import io.leme.gateway.http.filter.AuthorizationFilter;
import io.leme.gateway.registry.DeleteOutcome;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceList;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.WriteAuthor;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.ApiStatus;
import io.leme.machinery.meta.status.RouteErrors;
import java.util.Optional;
import java.util.function.Supplier;

/// Passes requests to the resources of this gateway without HTTP. They are authorized, decoded,
/// admitted, validated and audited like all others. They bypass priority and fairness and the
/// request metrics.
final class InProcessTransport implements ApiTransport {
    private static final int OK = 200;

    private final ServedApi api;
    private final User user;

    private final WriteOptions options;

    InProcessTransport(ServedApi api, User user, String fieldManager) {
        this.api = api;
        this.user = user;

        this.options = new WriteOptions(false, fieldManager, FieldValidation.STRICT, false);
    }

    @Override
    public ObjectNode send(ApiRequest request) {
        return WriteAuthor.of(user, options.fieldManager(), verb(request))
                .around(() -> audited(request));
    }

    private ObjectNode audited(ApiRequest request) {
        if (!api.audit().isEnabled()) {
            return dispatch(request);
        }
        JsonNode body =
                switch (request) {
                    case ApiRequest.Get _ -> null;
                    case ApiRequest.Create create -> create.object();
                    case ApiRequest.Update update -> update.object();
                    case ApiRequest.Patch patch -> patch.patch();
                    case ApiRequest.Delete delete -> delete.options().toObject();
                    case ApiRequest.Post post -> post.body();
                };
        return call(request).record(api.audit(), body, () -> dispatch(request));
    }

    private static String verb(ApiRequest request) {
        return switch (request) {
            case ApiRequest.Get _ -> "get";
            case ApiRequest.Create _, ApiRequest.Post _ -> "create";
            case ApiRequest.Update _ -> "update";
            case ApiRequest.Patch _ -> "patch";
            case ApiRequest.Delete _ -> "delete";
        };
    }

    private InProcessCall call(ApiRequest request) {
        ApiKind kind = request.kind();
        String subresource = request.subresource();
        return switch (request) {
            case ApiRequest.Get get -> call("get", kind, get.name(), subresource, false);
            case ApiRequest.Create create ->
                    call("create", kind, ObjectMeta.of(create.object()).namespace());
            case ApiRequest.Update update ->
                    call("update", kind, update.name(), subresource, false);
            case ApiRequest.Patch patch -> call("patch", kind, patch.name(), subresource, false);
            case ApiRequest.Delete(_, var name, var how) ->
                    call("delete", kind, name, "", how.dryRun());
            case ApiRequest.Post post -> call("create", kind, post.name(), subresource, false);
        };
    }

    private InProcessCall call(String verb, ApiKind kind, String namespace) {
        var collection = new AuditedObject(path(kind), "", namespace, "");
        return new InProcessCall(user, options.fieldManager(), verb, collection, false);
    }

    private InProcessCall call(
            String verb, ApiKind kind, NamespacedName name, String subresource, boolean dryRun) {
        var target = new AuditedObject(path(kind), subresource, name.namespace(), name.name());
        return new InProcessCall(user, options.fieldManager(), verb, target, dryRun);
    }

    private static GroupVersionResource path(ApiKind kind) {
        return new GroupVersionResource(kind.group(), kind.version(), kind.resource());
    }

    private ObjectNode dispatch(ApiRequest request) {
        ApiKind kind = request.kind();
        Resource resource = resource(kind);
        if (!request.subresource().isEmpty()
                && resource.definition().subresource(request.subresource()).isEmpty()) {
            throw RouteErrors.notFound();
        }
        return switch (request) {
            case ApiRequest.Get(_, var name, var subresource) -> {
                authorize(action("get", kind, name, subresource));
                yield resource.get(name, subresource, "").tree();
            }
            case ApiRequest.Create(_, var object) -> {
                String namespace = ObjectMeta.of(object).namespace();
                RequestContext context = authorize(action("create", kind, namespace));
                requireRoom(kind);
                yield resource.create(context, namespace, decode(resource, "", object), options)
                        .tree();
            }
            case ApiRequest.Update(_, var name, var subresource, var object) -> {
                RequestContext context = authorize(action("update", kind, name, subresource));
                ObjectNode body = decode(resource, subresource, object);
                yield resource.update(context, name, subresource, body, options).object().tree();
            }
            case ApiRequest.Patch(_, var name, var subresource, var type, var document) -> {
                RequestContext context = authorize(action("patch", kind, name, subresource));
                ObjectPatch patch =
                        api.patches()
                                .read(
                                        type,
                                        JsonText.compact(document),
                                        resource.definition().kind());
                yield resource.patch(context, name, subresource, patch, options).object().tree();
            }
            case ApiRequest.Delete(_, var name, var how) ->
                    body(resource.delete(authorize(action("delete", kind, name, "")), name, how));
            case ApiRequest.Post(_, var name, var subresource, var body) -> {
                RequestContext context = authorize(action("create", kind, name, subresource));
                yield resource.act(
                        context, name, subresource, decode(resource, subresource, body), options);
            }
        };
    }

    /// Stops the creation of objects when they take two thirds of what they may, because a pod
    /// grows by half when it starts, and because users must still be able to write. Leases go on,
    /// since a node without one is considered dead.
    private void requireRoom(ApiKind kind) {
        MemoryBudget memory = api.memory();
        if (memory.residentBytes() > memory.residentLimitBytes() / 3 * 2
                && !kind.equals(ApiKind.LEASE)) {
            throw memory.full(kind.resource());
        }
    }

    private static ObjectNode body(DeleteOutcome result) {
        return switch (result) {
            case DeleteOutcome.Gone(ApiStatus status) -> status.toJson();
            case DeleteOutcome.LastState(ApiObject object) -> object.tree();
        };
    }

    @Override
    public Listing list(ApiKind kind, String namespace, LabelSelector selector) {
        Supplier<ResourceList> read =
                () -> {
                    authorize(action("list", kind, namespace));
                    ListOptions options = ListOptions.of(selector, "", false);
                    return resource(kind).list(namespace, options, OnUnreadable.REPORT);
                };
        ResourceList list =
                api.audit().isEnabled()
                        ? call("list", kind, namespace).record(api.audit(), null, read)
                        : read.get();
        return new Listing(
                list.items().stream()
                        .filter(item -> item.readError() == null)
                        .map(item -> new KubeObject(kind, item.tree()))
                        .toList(),
                list.items().stream()
                        .filter(item -> item.readError() != null)
                        .map(ApiObject::name)
                        .toList(),
                list.resourceVersion());
    }

    @Override
    public void watch(ApiKind kind, long resourceVersion, WatchListener listener)
            throws InterruptedException {
        ListOptions from =
                ListOptions.of(LabelSelector.EVERYTHING, Long.toString(resourceVersion), true);
        Supplier<ObjectWatch> open =
                () -> {
                    authorize(action("watch", kind, ""));
                    return resource(kind).watchWithPlaceholders("", from);
                };
        if (!api.audit().isEnabled()) {
            follow(kind, open.get(), listener);
            return;
        }
        RequestAudit audit = call("watch", kind, "").receive(api.audit());
        ObjectWatch watch = InProcessCall.within(audit, open);
        audit.respond(OK);
        try {
            follow(kind, watch, listener);
        } finally {
            api.audit().completeLater(audit);
        }
    }

    /// Closes the watch at its end.
    private static void follow(ApiKind kind, ObjectWatch watch, WatchListener listener)
            throws InterruptedException {
        try (watch) {
            while (!Thread.interrupted()) {
                switch (watch.next()) {
                    case WatchSignal.Changed(var type, var changed, _) -> {
                        var object = new KubeObject(kind, changed.tree());
                        if (type == WatchSignal.ChangeType.DELETED) {
                            listener.remove(object);
                        } else if (changed.readError() != null) {
                            listener.unreadable(changed.name(), changed.resourceVersion());
                        } else {
                            listener.put(object);
                        }
                    }
                    case WatchSignal.Bookmark(long version, _) -> listener.bookmark(version);
                    case WatchSignal.Failed(ApiStatus status) -> throw new ApiException(status);
                    case WatchSignal.Ended _ -> {
                        return;
                    }
                }
            }
        }
        throw new InterruptedException();
    }

    @Override
    public Optional<ApiKind> discover(String apiVersion, String kind) {
        return api.catalog().get().all().stream()
                .map(Resource::definition)
                .filter(served -> served.kind().kind().equals(kind))
                .filter(served -> served.kind().apiVersion().equals(apiVersion))
                .map(ResourceDefinition::resource)
                .map(path -> new ApiKind(path.group(), path.version(), kind, path.resource()))
                .findFirst();
    }

    private Resource resource(ApiKind kind) {
        return api.catalog().get().find(path(kind)).orElseThrow(RouteErrors::notFound);
    }

    private ObjectNode decode(Resource resource, String subresource, ObjectNode body) {
        ResourceDefinition definition = resource.definition();
        GroupVersionKind kind =
                definition
                        .subresource(subresource)
                        .map(ResourceDefinition.Subresource::kind)
                        .orElse(definition.kind());
        return api.decoder().check(body.deepCopy(), kind, options.fieldValidation()).object();
    }

    private RequestContext authorize(Action.OnResource action) {
        AuthorizationFilter.authorize(api.authorizer(), user, action);
        return new RequestContext(
                user,
                _ -> {},
                () -> AuthorizationFilter.require(api.authorizer(), user, action.as("create")));
    }

    private static Action.OnResource action(String verb, ApiKind kind, String namespace) {
        return new Action.OnResource(verb, kind.group(), kind.resource(), "", namespace, "");
    }

    private static Action.OnResource action(
            String verb, ApiKind kind, NamespacedName name, String subresource) {
        return new Action.OnResource(
                verb, kind.group(), kind.resource(), subresource, name.namespace(), name.name());
    }
}
