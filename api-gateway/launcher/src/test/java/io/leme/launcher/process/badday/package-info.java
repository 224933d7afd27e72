/// Random stories of a cluster's bad day, told to Leme and to Kubernetes.
///
/// A *story* has a seed, a namespace, and two nodes in a zone of their own. All stories share a
/// cluster, and each takes one random *step* in each *round*. A round lasts until the controllers
/// have finished, so the objects that are alive after it depend on no timing. A *diary* holds the
/// steps of a story and these objects.
package io.leme.launcher.process.badday;
