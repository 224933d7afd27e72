/// Plugins that do the same as those of kube-apiserver: namespace lifecycle, limit ranges, quotas,
/// priorities, tolerations, service accounts, default classes, volume claims and certificate
/// signing requests.
///
/// Called through the chain in `admission`.
@NullMarked
package io.leme.gateway.admission.plugin;

import org.jspecify.annotations.NullMarked;
