package io.leme.gateway.admission.podsecurity;

import java.util.Optional;

/// One rule of the Pod Security Standards.
interface PodCheck {
    Optional<Violation> check(CheckedPod pod);

    /// The same rule for pods that are not for Windows, which does not have its fields.
    static PodCheck exceptWindows(PodCheck rule) {
        return pod -> pod.isForWindows() ? Optional.empty() : rule.check(pod);
    }

    /// The same rule for pods without a user namespace, in which it protects nothing.
    static PodCheck exceptUserNamespaces(PodCheck rule) {
        return pod -> pod.hasUserNamespace() ? Optional.empty() : rule.check(pod);
    }
}
