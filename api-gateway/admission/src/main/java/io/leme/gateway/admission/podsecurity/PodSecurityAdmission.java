package io.leme.gateway.admission.podsecurity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.gateway.telemetry.AdmissionMetrics;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.release.KubernetesRelease;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.GoText;
import io.leme.machinery.view.ContainerView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/// Refuses pods that violate the enforced standard of their namespace, and warns of pods and of pod
/// templates that violate the one for warnings. Templates are never refused: their pods are.
///
/// Also refuses invalid labels of namespaces, and warns when existing pods violate a new standard.
public final class PodSecurityAdmission implements AdmissionPlugin {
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
    private final PodSecurityConfiguration configuration;
    private final KubernetesRelease release;
    private final AdmissionMetrics metrics;
    private final LongSupplier nanoTime;

    /// @param release whose checks are the latest ones
    /// @param nanoTime a clock, which bounds the time for checks of existing pods
    public PodSecurityAdmission(
            ObjectLookup objects,
            PodSecurityConfiguration configuration,
            KubernetesRelease release,
            AdmissionMetrics metrics,
            LongSupplier nanoTime) {
        this.objects = objects;
        this.configuration = configuration;
        this.release = release;
        this.metrics = metrics;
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
        var report = PodSecurityReport.of(request, metrics);
        if (isExempt(request, report)) {
            return;
        }
        NamespaceStandards standards =
                standards(request.namespace(), report)
                        .orElseThrow(() ->
                                ApiErrors.internal(
                                        "failed to lookup namespace "
                                                + GoText.quoted(request.namespace())));
        if (standards.errors().isEmpty() && standards.allowEverything()) {
            report.enforced(SecurityStandard.PRIVILEGED, true);
            return;
        }
        ObjectNode before = request.oldObject();
        CheckedPod checked = new CheckedPod(pod);
        if ((before != null && !new PodUpdate(before, pod).isRelevant())
                || !begin(standards, checked, report)) {
            return;
        }
        Optional<String> violation = violation(standards.enforce(), checked);
        report.enforced(standards.enforce(), violation.isEmpty());
        audit(standards.audit(), checked, report);
        if (violation.isPresent()) {
            throw ApiErrors.forbidden(
                    ObjectLookup.PODS.groupResource(),
                    request.name(),
                    "violates " + violation.get());
        }
        warn(request, standards.warn(), checked, report);
    }

    private void validateTemplate(AdmissionRequest request, JsonNode template) {
        var report = PodSecurityReport.of(request, metrics);
        if (isExempt(request, report) || !template.isObject()) {
            return;
        }
        CheckedPod checked = new CheckedPod(template);
        standardsIfReadable(request.namespace(), report)
                .filter(each ->
                        !each.errors().isEmpty()
                                || !each.audit().allowsEverything()
                                || !each.warn().allowsEverything())
                .ifPresent(standards -> {
                    if (begin(standards, checked, report)) {
                        audit(standards.audit(), checked, report);
                        warn(request, standards.warn(), checked, report);
                    }
                });
    }

    private boolean isExempt(AdmissionRequest request, PodSecurityReport report) {
        boolean byNamespace = configuration.exemptions().namespaces().contains(request.namespace());
        boolean exempt =
                byNamespace
                        || configuration
                                .exemptions()
                                .usernames()
                                .contains(request.requester().name());
        if (exempt) {
            report.exempt(byNamespace ? "namespace" : "user");
        }
        return exempt;
    }

    /// Returns whether the pod is to be checked, and reports invalid labels if so.
    private boolean begin(NamespaceStandards standards, CheckedPod pod, PodSecurityReport report) {
        if (configuration.exemptions().hasRuntimeClassOf(pod)) {
            report.exempt("runtimeClass");
            return false;
        }
        List<FieldError> errors = standards.errors();
        if (!errors.isEmpty()) {
            report.error(
                    "Failed to parse policy: " + (errors.size() == 1 ? errors.getFirst() : errors),
                    false);
        }
        return true;
    }

    private Optional<NamespaceStandards> standardsIfReadable(
            String namespace, PodSecurityReport report) {
        try {
            return standards(namespace, report);
        } catch (ApiException failure) {
            reportLookup(namespace, failure.status().message(), report);
            return Optional.empty();
        }
    }

    private Optional<NamespaceStandards> standards(String namespace, PodSecurityReport report) {
        Optional<ObjectNode> found = objects.namespace(namespace);
        if (found.isEmpty()) {
            reportLookup(
                    namespace, "namespaces " + GoText.quoted(namespace) + " not found", report);
        }
        return found.map(each -> NamespaceStandards.of(each, configuration));
    }

    private static void reportLookup(String namespace, String why, PodSecurityReport report) {
        report.error("failed to lookup namespace " + GoText.quoted(namespace) + ": " + why, true);
    }

    /// The standard and how the pod violates it; empty if it is allowed.
    private Optional<String> violation(SecurityStandard standard, CheckedPod pod) {
        var violations = PodSecurityStandards.violations(standard.asOf(release), pod);
        return violations.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "PodSecurity \"%s\": %s"
                                .formatted(standard, Violation.details(violations)));
    }

    private void audit(SecurityStandard standard, CheckedPod pod, PodSecurityReport report) {
        violation(standard, pod)
                .ifPresent(text -> report.audited(standard, "would violate " + text));
    }

    private void warn(
            AdmissionRequest request,
            SecurityStandard standard,
            CheckedPod pod,
            PodSecurityReport report) {
        violation(standard, pod)
                .ifPresent(text -> {
                    request.warnings().accept("would violate " + text);
                    report.warned(standard);
                });
    }

    /// Invalid labels that a namespace already has don't prevent other changes.
    private void validateNamespace(AdmissionRequest request, ObjectNode namespace) {
        NamespaceStandards standards = NamespaceStandards.of(namespace, configuration);
        ObjectNode before = request.oldObject();
        NamespaceStandards old =
                before == null ? null : NamespaceStandards.of(before, configuration);
        if (!standards.errors().isEmpty()
                && (old == null || !standards.errors().equals(old.errors()))) {
            throw request.invalid(standards.errors());
        }
        if (old != null && !standards.enforce().mayForbidMoreThan(old.enforce())) {
            return;
        }
        ObjectMeta meta = ObjectMeta.of(namespace);
        if (configuration.exemptions().namespaces().contains(meta.name())) {
            standards.ignored(meta, configuration).ifPresent(request.warnings());
        } else if (old != null) {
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
        return new ExistingPods(namespace, pods, configuration.exemptions(), release, nanoTime)
                .warnings(standard);
    }

    /// A change of an existing pod. Pods that violate a standard that is newer than they are can
    /// still be labelled and deleted.
    record PodUpdate(ObjectNode before, ObjectNode after) {
        /// Whether it changes anything that needs a new decision: an image, or the set of
        /// containers.
        boolean isRelevant() {
            return ContainerView.LISTS.stream().anyMatch(this::changes);
        }

        private boolean changes(String list) {
            JsonNode old = before.path("spec").path(list);
            JsonNode now = after.path("spec").path(list);
            Map<String, JsonNode> known = new HashMap<>();
            old.forEach(container -> known.put(container.path("name").asText(""), container));
            return old.size() != now.size()
                    || now.valueStream().anyMatch(container -> changes(known, container));
        }

        private static boolean changes(Map<String, JsonNode> known, JsonNode container) {
            JsonNode old = known.get(container.path("name").asText(""));
            return old == null || !old.path("image").equals(container.path("image"));
        }
    }
}
