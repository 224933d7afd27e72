/// The clients of a large cluster, for `leme bench cluster`: kubelets, a ReplicaSet controller, a
/// scheduler and an administrator, which send protobuf over HTTP/2 to any API server.
///
/// [ScaleRun] grows the cluster in *steps*. A step adds pods and nodes, and then measures a steady
/// load against the objectives of Kubernetes. A *slot* is the place of one pod on one node; the
/// turnover replaces the pod in it. Each piece of work has a virtual thread.
@NullMarked
package io.leme.bench.scale;

import org.jspecify.annotations.NullMarked;
