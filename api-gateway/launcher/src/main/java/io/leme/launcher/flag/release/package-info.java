/// Parses the values that select the Kubernetes version, feature gates and API versions, by
/// kube-apiserver's rules. A valid value whose behaviour the gateway does not implement is an
/// error.
@NullMarked
package io.leme.launcher.flag.release;

import org.jspecify.annotations.NullMarked;
