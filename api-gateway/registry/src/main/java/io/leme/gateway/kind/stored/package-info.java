/// The versions in which kube-apiserver stores built-in kinds, or has stored them, and their
/// conversions to the served versions. A value keeps its version until it is written again, so an
/// upgraded cluster holds versions that it no longer serves.
@NullMarked
package io.leme.gateway.kind.stored;

import org.jspecify.annotations.NullMarked;
