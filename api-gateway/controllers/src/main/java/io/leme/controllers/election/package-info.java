/// Decides whether a built-in component works, or leaves the work to another machine or to the
/// component of Kubernetes.
@NullMarked
package io.leme.controllers.election;

import org.jspecify.annotations.NullMarked;
