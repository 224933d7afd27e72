/// etcd's Lease, Cluster, Maintenance and Auth services, one class each.
///
/// Each method converts its request, calls the class of `io.leme.store.service` that does the work,
/// and converts the result. Methods run on the event loop and never block; a snapshot is sent by a
/// virtual thread.
@NullMarked
package io.leme.store.rpc.service;

import org.jspecify.annotations.NullMarked;
