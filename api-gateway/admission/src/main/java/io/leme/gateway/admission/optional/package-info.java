/// The plugins that kube-apiserver has switched off by default, under their names there.
///
/// Called through the chain in `admission`.
@NullMarked
package io.leme.gateway.admission.optional;

import org.jspecify.annotations.NullMarked;
