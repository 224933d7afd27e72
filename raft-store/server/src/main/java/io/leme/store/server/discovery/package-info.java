/// Finds the initial members of a cluster at the first start of a member: in SRV records of DNS, or
/// in a discovery service with etcd's v2 or v3 protocol.
///
/// In a service, the *size* of the cluster is stored beforehand under its token. Each member
/// registers itself there and waits until there are as many; the earliest ones are the cluster.
@NullMarked
package io.leme.store.server.discovery;

import org.jspecify.annotations.NullMarked;
