package io.leme.gateway.admission.podsecurity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.plugin.PodAdmission;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.GoText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Refuses pods that violate the enforced standard of their namespace, and warns of pods and of pod
/// templates that violate the one for warnings. Templates are never refused: their pods are.
///
/// Also refuses invalid labels of namespaces, and warns when existing pods violate a new standard.
public final class PodSecurityAdmission implements AdmissionPlugin {
    private static final Logger LOG = LoggerFactory.getLogger(PodSecurityAdmission.class);

    /// Subresources of pods that change no `spec`, or only their node.
    private static final Set<String> IGNORED_SUBRESOURCES =
            Set.of(
                    "attach",
                    "binding",
                    "eviction",
                    "exec",
                    "log",
                    "portforward",
                    "proxy",
                    "status");

    private final ObjectLookup objects;
    private final LongSupplier nanoTime;

    /// @param nanoTime a clock, which bounds the time for checks of existing pods
    public PodSecurityAdmission(ObjectLookup objects, LongSupplier nanoTime) {
        this.objects = objects;
        this.nanoTime = nanoTime;
    }

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode object = request.object();
        if (object == null) {
            return;
        }
        GroupResource resource = request.resource().groupResource();
        if (resource.equals(ObjectLookup.PODS.groupResource())) {
            validatePod(request, object);
        } else if (request.subresource().isEmpty()) {
            String template = PodAdmission.templatePointer(resource);
            if (resource.equals(ObjectLookup.NAMESPACES.groupResource())) {
                validateNamespace(request, object);
            } else if (template != null) {
                validateTemplate(request, object.at(template));
            }
        }
    }

    private void validatePod(AdmissionRequest request, ObjectNode pod) {
        if (IGNORED_SUBRESOURCES.contains(request.subresource())) {
            return;
        }
        NamespaceStandards standards =
                standards(request.namespace())
                        .orElseThrow(() ->
                                ApiErrors.internal(
                                        "failed to lookup namespace "
                                                + GoText.quoted(request.namespace())));
        ObjectNode before = request.oldObject();
        if (standards.allowEverything()
                || (before != null && !new PodUpdate(before, pod).isRelevant())) {
            return;
        }
        CheckedPod checked = new CheckedPod(pod);
        audit(request, standards.audit(), checked);
        SecurityStandard enforced = standards.enforce();
        var violations = PodSecurityStandards.violations(enforced, checked);
        if (!violations.isEmpty()) {
            throw ApiErrors.forbidden(
                    ObjectLookup.PODS.groupResource(),
                    request.name(),
                    "violates PodSecurity \"%s\": %s"
                            .formatted(enforced, Violation.details(violations)));
        }
        warn(request, standards.warn(), checked);
    }

    private void validateTemplate(AdmissionRequest request, JsonNode template) {
        if (!template.isObject()) {
            return;
        }
        CheckedPod checked = new CheckedPod(template);
        standardsIfReadable(request.namespace())
                .ifPresent(standards -> {
                    audit(request, standards.audit(), checked);
                    warn(request, standards.warn(), checked);
                });
    }

    private Optional<NamespaceStandards> standardsIfReadable(String namespace) {
        try {
            return standards(namespace);
        } catch (ApiException _) {
            return Optional.empty();
        }
    }

    private Optional<NamespaceStandards> standards(String namespace) {
        return objects.namespace(namespace).map(NamespaceStandards::of);
    }

    private static void audit(
            AdmissionRequest request, SecurityStandard standard, CheckedPod checked) {
        if (LOG.isDebugEnabled()) {
            var violations = PodSecurityStandards.violations(standard, checked);
            if (!violations.isEmpty()) {
                LOG.debug(
                        "{} {}/{} of {} would violate PodSecurity \"{}\": {}",
                        request.resource().groupResource(),
                        request.namespace(),
                        request.name(),
                        request.requester().name(),
                        standard,
                        Violation.details(violations));
            }
        }
    }

    private static void warn(
            AdmissionRequest request, SecurityStandard standard, CheckedPod checked) {
        var violations = PodSecurityStandards.violations(standard, checked);
        if (!violations.isEmpty()) {
            request.warnings()
                    .accept(
                            "would violate PodSecurity \"%s\": %s"
                                    .formatted(standard, Violation.details(violations)));
        }
    }

    /// Invalid labels that a namespace already has don't prevent other changes.
    private void validateNamespace(AdmissionRequest request, ObjectNode namespace) {
        NamespaceStandards standards = NamespaceStandards.of(namespace);
        ObjectNode before = request.oldObject();
        NamespaceStandards old = before == null ? null : NamespaceStandards.of(before);
        if (!standards.errors().isEmpty()
                && (old == null || !standards.errors().equals(old.errors()))) {
            throw request.invalid(standards.errors());
        }
        if (old != null && standards.enforce().mayForbidMoreThan(old.enforce())) {
            warningsOfPods(request.name(), standards.enforce()).forEach(request.warnings());
        }
    }

    /// Pods that can't be read don't keep a namespace from becoming stricter.
    private List<String> warningsOfPods(String namespace, SecurityStandard standard) {
        List<ObjectNode> pods;
        try {
            pods = objects.all(ObjectLookup.PODS, namespace);
        } catch (ApiException _) {
            return List.of("failed to list pods while checking new PodSecurity enforce level");
        }
        return new ExistingPods(namespace, pods, nanoTime).warnings(standard);
    }
}
