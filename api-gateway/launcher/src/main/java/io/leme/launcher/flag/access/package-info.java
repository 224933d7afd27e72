/// The options of `leme gateway` about who may call it, and how it proves itself to kubelets and
/// aggregated API servers.
///
/// Used by the package above, which puts the settings together.
@NullMarked
package io.leme.launcher.flag.access;

import org.jspecify.annotations.NullMarked;
