/// The subresources of pods that are posted to: `binding`, which gives a pod its node, and
/// `eviction`, which deletes it as far as its disruption budget allows.
@NullMarked
package io.leme.gateway.kind.action;

import org.jspecify.annotations.NullMarked;
