package io.leme.gateway.admission.podsecurity;

import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.gateway.telemetry.AdmissionMetrics;
import io.leme.gateway.telemetry.AdmissionMetrics.PodEvaluation;
import io.leme.gateway.telemetry.AdmissionMetrics.PodRequest;
import io.leme.machinery.audit.AuditAnnotations;
import io.leme.machinery.meta.release.KubernetesRelease;

/// Writes the audit annotations and the metrics of Pod Security for one request.
record PodSecurityReport(PodRequest labels, AdmissionMetrics metrics, AuditAnnotations audit) {
    static PodSecurityReport of(AdmissionRequest request, AdmissionMetrics metrics) {
        boolean ofPod = request.resource().groupResource().equals(PodAdmission.PODS);
        String operation =
                request.operation() == AdmissionRequest.Operation.CREATE ? "create" : "update";
        return new PodSecurityReport(
                new PodRequest(operation, ofPod ? "pod" : "controller", request.subresource()),
                metrics,
                AuditAnnotations.current());
    }

    /// @param reason `namespace`, `user` or `runtimeClass`
    void exempt(String reason) {
        annotate("exempt", reason);
        metrics.podExempted(labels);
    }

    /// @param fatal whether nothing could be checked
    void error(String text, boolean fatal) {
        annotate("error", text);
        metrics.podFailed(labels, fatal);
    }

    void enforced(SecurityStandard standard, boolean allowed) {
        if (audit.isEnabled()) {
            annotate("enforce-policy", standard.toString());
        }
        count(standard, "enforce", allowed);
    }

    void audited(SecurityStandard standard, String violation) {
        annotate("audit-violations", violation);
        count(standard, "audit", false);
    }

    void warned(SecurityStandard standard) {
        count(standard, "warn", false);
    }

    private void annotate(String name, String value) {
        audit.add(NamespaceStandards.PREFIX + name, value);
    }

    /// Versions after the newest one share a label, because users choose them.
    private void count(SecurityStandard standard, String mode, boolean allowed) {
        boolean latest = standard.allowsEverything() || standard.minor() == SecurityStandard.LATEST;
        String version =
                latest
                        ? "latest"
                        : standard.minor() > KubernetesRelease.NEWEST.minor()
                                ? "future"
                                : standard.version();
        metrics.podEvaluated(
                new PodEvaluation(labels, allowed, standard.level().toString(), version, mode));
    }
}
