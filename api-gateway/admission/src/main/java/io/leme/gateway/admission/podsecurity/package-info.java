/// Pod Security: holds the pods of a namespace to the Pod Security Standards that its labels
/// `pod-security.kubernetes.io/*` name. This is the plugin `PodSecurity` of kube-apiserver.
///
/// A standard has a level (`privileged`, `baseline` or `restricted`) and a version of Kubernetes. A
/// namespace has one for each of three modes: `enforce` refuses pods, `warn` warns clients, and
/// `audit` writes to the log. [PodSecurityStandards] has the checks of each level and version.
@NullMarked
package io.leme.gateway.admission.podsecurity;

import org.jspecify.annotations.NullMarked;
