package io.leme.gateway.inprocess;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.audit.AuditTrail;
import io.leme.gateway.audit.AuditedObject;
import io.leme.gateway.registry.DeleteOutcome;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceList;
import io.leme.gateway.registry.generic.WriteAudit;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;

/// Records the writes that the gateway's controllers make by calling a resource directly. They are
/// not authorized, so their events have no decision.
public record AuditedWrites(Resource resource, AuditTrail trail) implements Resource {
    private static final String USER_AGENT = "leme";

    /// Audits the writes of the gateway's controllers. Costs nothing if audit is off.
    public static WriteAudit to(AuditTrail trail) {
        return trail.isEnabled() ? resource -> new AuditedWrites(resource, trail) : WriteAudit.NONE;
    }

    @Override
    public ResourceDefinition definition() {
        return resource.definition();
    }

    @Override
    public ApiObject create(
            RequestContext context, String namespace, ObjectNode object, WriteOptions options) {
        var call = call(context, "create", namespace, options.dryRun());
        return call.record(
                trail, object, () -> resource.create(context, namespace, object, options));
    }

    @Override
    public Written update(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectNode object,
            WriteOptions options) {
        var call = call(context, "update", name, subresource, options.dryRun());
        return call.record(
                trail, object, () -> resource.update(context, name, subresource, object, options));
    }

    @Override
    public Written patch(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectPatch patch,
            WriteOptions options) {
        var call = call(context, "patch", name, subresource, options.dryRun());
        return call.record(
                trail,
                patch.document().orElse(null),
                () -> resource.patch(context, name, subresource, patch, options));
    }

    @Override
    public Written apply(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectNode configuration,
            WriteOptions options) {
        var call = call(context, "patch", name, subresource, options.dryRun());
        return call.record(
                trail,
                configuration,
                () -> resource.apply(context, name, subresource, configuration, options));
    }

    @Override
    public ObjectNode act(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectNode body,
            WriteOptions options) {
        var call = call(context, "create", name, subresource, options.dryRun());
        return call.record(
                trail, body, () -> resource.act(context, name, subresource, body, options));
    }

    @Override
    public DeleteOutcome delete(
            RequestContext context, NamespacedName name, ApiDeleteOptions options) {
        var call = call(context, "delete", name, "", options.dryRun());
        return call.record(
                trail, options.toObject(), () -> resource.delete(context, name, options));
    }

    @Override
    public ResourceList deleteCollection(
            RequestContext context,
            String namespace,
            ListOptions selection,
            ApiDeleteOptions options) {
        var call = call(context, "deletecollection", namespace, options.dryRun());
        return call.record(
                trail,
                options.toObject(),
                () -> resource.deleteCollection(context, namespace, selection, options));
    }

    private InProcessCall call(
            RequestContext context,
            String verb,
            NamespacedName name,
            String subresource,
            boolean dryRun) {
        var target =
                new AuditedObject(
                        definition().resource(), subresource, name.namespace(), name.name());
        return new InProcessCall(context.requester(), USER_AGENT, verb, target, dryRun);
    }

    private InProcessCall call(
            RequestContext context, String verb, String namespace, boolean dryRun) {
        var collection = new AuditedObject(definition().resource(), "", namespace, "");
        return new InProcessCall(context.requester(), USER_AGENT, verb, collection, dryRun);
    }
}
