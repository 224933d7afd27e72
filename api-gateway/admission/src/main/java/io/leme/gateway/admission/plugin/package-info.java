/// The admission plugins of kube-apiserver that have no package of their own: limit ranges, quotas,
/// priorities, service accounts, default classes, volume claims, and those that are off by default.
@NullMarked
package io.leme.gateway.admission.plugin;

import org.jspecify.annotations.NullMarked;
