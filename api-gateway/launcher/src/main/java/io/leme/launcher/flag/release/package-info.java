/// The values of the flags that choose the release of Kubernetes, its feature gates and its API
/// versions.
///
/// They are read as kube-apiserver reads them. What is valid there but would make it allow or serve
/// something else than the gateway does is a problem here, which stops the start.
///
/// Called by `ReleaseOptions`.
@NullMarked
package io.leme.launcher.flag.release;

import org.jspecify.annotations.NullMarked;
