package io.leme.gateway.fault;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.DeleteOutcome;
import io.leme.gateway.registry.ObjectForm;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceList;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.codec.patch.PatchConflictException;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Wraps the resource of one request, and injects the faults of that request.
///
/// @param real the requested resource
record FaultyResource(Resource real, FaultTarget target, FaultRules rules) implements Resource {

    @Override
    public ResourceDefinition definition() {
        return real.definition();
    }

    @Override
    public Optional<ObjectForm> form() {
        return real.form();
    }

    @Override
    public ApiObject get(NamespacedName name, String subresource, String resourceVersion) {
        return first(
                        begin(FaultType.STALE_READ),
                        fault ->
                                new StaleReads(real, fault).get(name, subresource, resourceVersion))
                .orElseGet(() -> real.get(name, subresource, resourceVersion));
    }

    @Override
    public ResourceList list(String namespace, ListOptions options) {
        return first(
                        begin(FaultType.STALE_READ),
                        fault -> new StaleReads(real, fault).list(namespace, options))
                .orElseGet(() -> real.list(namespace, options));
    }

    private static <T> Optional<T> first(
            List<InjectedFault> faults, Function<InjectedFault, Optional<T>> read) {
        return ofType(faults, FaultType.STALE_READ).stream()
                .flatMap(fault -> read.apply(fault).stream())
                .findFirst();
    }

    @Override
    public ObjectWatch watch(String namespace, ListOptions options) {
        var _ = begin();
        return new FaultyWatch(real.watch(namespace, options), options, target, rules);
    }

    @Override
    public ApiObject create(
            RequestContext context, String namespace, ObjectNode object, WriteOptions options) {
        return write(
                begin(FaultType.TIMEOUT_AFTER_WRITE),
                options.dryRun(),
                () -> real.create(context, namespace, object, options));
    }

    @Override
    public ObjectNode act(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectNode body,
            WriteOptions options) {
        return write(
                begin(FaultType.TIMEOUT_AFTER_WRITE),
                options.dryRun(),
                () -> real.act(context, name, subresource, body, options));
    }

    @Override
    public Written update(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectNode object,
            WriteOptions options) {
        return write(
                beginChange(name, _ -> object, options.dryRun()),
                options.dryRun(),
                () -> real.update(context, name, subresource, object, options));
    }

    @Override
    public Written patch(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectPatch patch,
            WriteOptions options) {
        return write(
                beginChange(name, present -> patched(patch, present), options.dryRun()),
                options.dryRun(),
                () -> real.patch(context, name, subresource, patch, options));
    }

    @Override
    public Written apply(
            RequestContext context,
            NamespacedName name,
            String subresource,
            ObjectNode configuration,
            WriteOptions options) {
        return write(
                beginChange(name, _ -> configuration, options.dryRun()),
                options.dryRun(),
                () -> real.apply(context, name, subresource, configuration, options));
    }

    @Override
    public DeleteOutcome delete(
            RequestContext context, NamespacedName name, ApiDeleteOptions options) {
        List<InjectedFault> faults = begin(FaultType.TIMEOUT_AFTER_WRITE, FaultType.CONFLICT);
        conflict(faults, name, _ -> options.preconditions().resourceVersion().orElse(""));
        return write(faults, options.dryRun(), () -> real.delete(context, name, options));
    }

    @Override
    public DeleteOutcome deleteUnreadable(NamespacedName name, boolean dryRun) {
        return real.deleteUnreadable(name, dryRun);
    }

    @Override
    public ResourceList deleteCollection(
            RequestContext context,
            String namespace,
            ListOptions selection,
            ApiDeleteOptions options) {
        return write(
                begin(FaultType.TIMEOUT_AFTER_WRITE),
                options.dryRun(),
                () -> real.deleteCollection(context, namespace, selection, options));
    }

    /// Picks the faults of the request, and injects those that any request can have.
    ///
    /// @param ofStored further faults, which need a stored resource
    private List<InjectedFault> begin(FaultType... ofStored) {
        List<FaultType> possible =
                new ArrayList<>(List.of(FaultType.TOO_MANY_REQUESTS, FaultType.INTERNAL_ERROR));
        if (ofStored.length > 0 && real.form().isPresent()) {
            possible.addAll(List.of(ofStored));
        }
        List<InjectedFault> faults = FaultRules.pick(rules.active(), target, possible);
        for (InjectedFault fault : faults) {
            if (fault.type() == FaultType.TOO_MANY_REQUESTS) {
                fault.fail(
                        "answered with 429",
                        ApiErrors.tooManyRequests(
                                "Too many requests, please try again later.", fault.seconds()));
            } else if (fault.type() == FaultType.INTERNAL_ERROR) {
                fault.fail("answered with 500", ApiErrors.internal("the request has failed"));
            }
        }
        return faults;
    }

    /// @param sent the object that the request would write, given the present one
    private List<InjectedFault> beginChange(
            NamespacedName name, UnaryOperator<ObjectNode> sent, boolean dryRun) {
        List<InjectedFault> faults =
                begin(FaultType.TIMEOUT_AFTER_WRITE, FaultType.CONFLICT, FaultType.LOST_LEASE);
        conflict(faults, name, present -> ObjectMeta.of(sent.apply(present)).resourceVersion());
        for (InjectedFault fault :
                dryRun ? List.<InjectedFault>of() : ofType(faults, FaultType.LOST_LEASE)) {
            find(name)
                    .ifPresent(present ->
                            new LeaseTakeover(real, name, fault, rules.wallClock())
                                    .interrupt(present, sent.apply(present)));
        }
        return faults;
    }

    /// The result has a version only if the patch sets one. It is empty if the patch does not fit.
    private static ObjectNode patched(ObjectPatch patch, ObjectNode present) {
        ObjectNode unversioned = present.deepCopy();
        ObjectMeta.of(unversioned).writable().put("resourceVersion", "");
        try {
            return patch.apply(unversioned);
        } catch (PatchConflictException | ApiException _) {
            return present.objectNode();
        }
    }

    /// Fails only writes that name a resourceVersion, because Kubernetes retries the others itself.
    /// The object gets a new version, because a client may rely on the event that follows a
    /// conflict, and must not get through by sending the same version again.
    ///
    /// @param basis the version that the request names, given the present object; empty for none
    private void conflict(
            List<InjectedFault> faults, NamespacedName name, Function<ObjectNode, String> basis) {
        for (InjectedFault fault : ofType(faults, FaultType.CONFLICT)) {
            if (find(name)
                            .filter(present ->
                                    ObjectMeta.of(present)
                                            .resourceVersion()
                                            .equals(basis.apply(present)))
                            .isPresent()
                    && fault.inject("the object got a new version, answered with 409")) {
                real.rewrite(name);
                throw new ApiException(
                        fault.signed(ApiErrors.modified(target.resource(), name.name())));
            }
        }
    }

    private static List<InjectedFault> ofType(List<InjectedFault> faults, FaultType type) {
        return faults.stream().filter(fault -> fault.type() == type).toList();
    }

    private Optional<ObjectNode> find(NamespacedName name) {
        return real.find(name, "").map(ApiObject::tree);
    }

    private static <T> T write(List<InjectedFault> faults, boolean dryRun, Supplier<T> verb) {
        T result = verb.get();
        if (!dryRun) {
            for (InjectedFault fault : ofType(faults, FaultType.TIMEOUT_AFTER_WRITE)) {
                fault.fail(
                        "stored, and answered with 504",
                        ApiErrors.timeout("request did not complete within the allotted timeout"));
            }
        }
        return result;
    }
}
