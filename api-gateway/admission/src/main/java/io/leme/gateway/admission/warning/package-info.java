/// Warnings about objects that are valid, but do not do what their authors expect, or use what is
/// deprecated. The texts are those of Kubernetes.
///
/// [ObjectWarnings] is a plugin of the chain in `admission`.
@NullMarked
package io.leme.gateway.admission.warning;

import org.jspecify.annotations.NullMarked;
