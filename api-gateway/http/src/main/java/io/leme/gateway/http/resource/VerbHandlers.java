package io.leme.gateway.http.resource;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Selectors;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.request.NegotiatedMediaType;
import io.leme.gateway.http.request.NegotiatedMediaType.ResponseKind;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.registry.DeleteOutcome;
import io.leme.machinery.audit.AuditAnnotations;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiErrors;

/// Handles the verbs that take few steps, for all resources; see also [PatchHandler] and
/// [WatchHandler].
record VerbHandlers(RequestBodyDecoder bodies, ResponseEncoder responses) {
    private static final String UNSAFE_DELETE = "unsafe-delete-ignore-read-errors";

    /// Reads an object.
    Reply get(ResourceCall call) {
        NegotiatedMediaType negotiated = responses.accepted(call, ResponseKind.OBJECT);
        if (call.request().query().flag("export").orElse(false)) {
            throw ApiErrors.badRequest(
                    "the export parameter, deprecated since v1.14, is no longer supported");
        }
        String version = call.request().query().text("resourceVersion");
        var object = call.resource().get(call.name(), call.info().subresource(), version);
        return responses.object(call, negotiated, Reply.OK, object);
    }

    /// Lists objects at one resource version.
    Reply list(ResourceCall call) {
        NegotiatedMediaType negotiated = responses.accepted(call, ResponseKind.LIST);
        var options = ListOptions.forList(call.request().query());
        var list = call.resource().listLazily(call.namespace(), options);
        return responses.list(call, negotiated, list);
    }

    /// Creates an object; responds with 201 and the stored object.
    Reply create(ResourceCall call) {
        boolean bare = call.definition().columns().isEmpty();
        NegotiatedMediaType negotiated =
                responses.accepted(call, bare ? ResponseKind.NO_METADATA : ResponseKind.OBJECT);
        var options = RequestBodyDecoder.writeOptions(call, "CreateOptions");
        var object = bodies.object(call, options);
        if (!call.info().subresource().isEmpty()) {
            String subresource = call.info().subresource();
            ObjectNode done =
                    call.resource().act(call.context(), call.name(), subresource, object, options);
            return responses.tree(call, negotiated, Reply.CREATED, done);
        }
        requireAuthorizedName(call.info().name(), ObjectMeta.of(object).name());
        var created = call.resource().create(call.context(), call.namespace(), object, options);
        return responses.object(call, negotiated, Reply.CREATED, created);
    }

    /// A custom resource can be created at the path of an object, and the request is then
    /// authorized for that name. kube-apiserver creates any other name there as well.
    private static void requireAuthorizedName(String inPath, String inBody) {
        if (!inPath.isEmpty() && !inPath.equals(inBody)) {
            throw ApiErrors.badRequest(
                    "the name of the object (%s) does not match the name on the URL (%s)"
                            .formatted(inBody, inPath));
        }
    }

    /// Replaces an object; responds with 200, or with 201 if the kind allows create on update and
    /// the object was missing.
    Reply update(ResourceCall call) {
        NegotiatedMediaType negotiated = responses.accepted(call, ResponseKind.OBJECT);
        var options = RequestBodyDecoder.writeOptions(call, "UpdateOptions");
        var object = bodies.object(call, options);
        var written =
                call.resource()
                        .update(
                                call.context(),
                                call.name(),
                                call.info().subresource(),
                                object,
                                options);
        return responses.written(call, negotiated, written);
    }

    /// Deletes an object, or marks it as terminating.
    Reply delete(ResourceCall call) {
        NegotiatedMediaType negotiated = responses.accepted(call, ResponseKind.OBJECT);
        var options = bodies.deleteOptions(call);
        DeleteOutcome result =
                bodies.isUnsafe(options)
                        ? deleteUnreadable(call, options)
                        : call.resource().delete(call.context(), call.name(), options);
        return switch (result) {
            case DeleteOutcome.Gone(var status) ->
                    responses.tree(call, negotiated, Reply.OK, status.toJson());
            case DeleteOutcome.LastState(var object) ->
                    responses.object(call, negotiated, Reply.OK, object);
        };
    }

    /// This bypasses admission and finalizers, so it needs a permission of its own.
    private static DeleteOutcome deleteUnreadable(ResourceCall call, ApiDeleteOptions options) {
        AuditAnnotations.current().add("apiserver.k8s.io/unsafe-delete-ignore-read-error", "");
        RequestInfo.OfResource info = call.info();
        Decision decision =
                call.exchange()
                        .decide(
                                new Action.OnResource(
                                        UNSAFE_DELETE,
                                        info.group(),
                                        info.resource(),
                                        info.subresource(),
                                        call.namespace(),
                                        info.name(),
                                        info.version(),
                                        Selectors.NONE));
        if (!(decision instanceof Decision.Allowed)) {
            String why =
                    decision instanceof Decision.Failed
                            ? "error while checking permission for \"%s\", %s"
                            : "not permitted to do \"%s\", reason: %s";
            throw ApiErrors.forbidden(
                    call.definition().resource().groupResource(),
                    info.name(),
                    why.formatted(UNSAFE_DELETE, decision.reason()));
        }
        return call.resource().deleteUnreadable(call.name(), options.dryRun());
    }

    /// Deletes the selected objects one after the other; responds with the list of them.
    Reply deleteCollection(ResourceCall call) {
        NegotiatedMediaType negotiated = responses.accepted(call, ResponseKind.LIST);
        var selection = ListOptions.forList(call.request().query());
        var options = bodies.deleteOptions(call);
        if (bodies.isUnsafe(options)) {
            options.requireValidForCollection();
        }
        var matched =
                call.resource()
                        .deleteCollection(call.context(), call.namespace(), selection, options);
        return responses.list(call, negotiated, matched);
    }
}
