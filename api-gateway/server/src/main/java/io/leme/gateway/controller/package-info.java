/// Controllers that run inside of the gateway, so that a cluster without kube-controller-manager is
/// usable: namespaces, resource quotas, the expiry of events, deleted storage objects, new nodes,
/// the service `kubernetes` and the objects that every cluster has.
///
/// Invariants. They use resources like any other client. Every step is idempotent, so that several
/// gateways, and a controller manager beside them, may work at once. Failures are logged and
/// retried.
@NullMarked
package io.leme.gateway.controller;

import org.jspecify.annotations.NullMarked;
