package io.leme.gateway.review;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/// A review resource, which supports only `create` and is never stored.
final class ReviewResource implements Resource {
    /// Evaluates a review.
    @FunctionalInterface
    interface Evaluator {
        /// @param review the whole object, whose `status` is to be set
        void evaluate(RequestContext context, ObjectNode review);
    }

    /// The fields of the metadata that only the server sets.
    private static final List<String> SYSTEM_FIELDS =
            List.of(
                    "uid",
                    "creationTimestamp",
                    "deletionTimestamp",
                    "deletionGracePeriodSeconds",
                    "selfLink");

    private final ResourceDefinition definition;
    private final AdmissionChain admission;
    private final Consumer<ObjectNode> validation;
    private final Evaluator evaluator;

    /// @param kind of the review; the resource name is its plural in lower case
    /// @param validation throws if a review is invalid
    ReviewResource(
            GroupVersionKind kind,
            boolean namespaced,
            AdmissionChain admission,
            Consumer<ObjectNode> validation,
            Evaluator evaluator) {
        String plural = kind.kind().toLowerCase(Locale.ROOT) + "s";
        var builder = new ResourceDefinitionBuilder(kind.groupVersion(), plural, kind.kind());
        this.definition =
                (namespaced ? builder : builder.clusterScoped()).verbs("create").columns().build();
        this.admission = admission;
        this.validation = validation;
        this.evaluator = evaluator;
    }

    @Override
    public ResourceDefinition definition() {
        return definition;
    }

    @Override
    public ApiObject create(
            RequestContext context, String namespace, ObjectNode object, WriteOptions options) {
        ObjectMeta meta = ObjectMeta.of(object);
        meta.writable().remove(SYSTEM_FIELDS);
        place(meta, namespace);
        var request =
                new AdmissionRequest(
                        AdmissionRequest.Operation.CREATE,
                        definition.resource(),
                        definition.kind(),
                        meta.namespace(),
                        meta.name(),
                        "",
                        object,
                        null,
                        context.requester(),
                        options.dryRun(),
                        context.warnings(),
                        () -> options.toObject("CreateOptions"));
        admission.mutate(request);
        place(ObjectMeta.of(object), namespace);
        validation.accept(object);
        admission.validate(request);
        evaluator.evaluate(context, object);
        return ApiObject.own(object, 0);
    }

    /// Puts a review into the namespace that the request was authorized for, or into none.
    private void place(ObjectMeta meta, String namespace) {
        if (!definition.namespaced()) {
            meta.writable().remove("namespace");
        } else if (meta.namespace().isEmpty() || meta.namespace().equals(namespace)) {
            meta.set("namespace", namespace);
        } else {
            throw ApiErrors.badRequest(
                    "the namespace of the provided object does not match the namespace sent on"
                            + " the request");
        }
    }
}
