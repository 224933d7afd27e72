/// Channels to the endpoints of a cluster, and unary calls over them. Internal.
///
/// [EndpointPool][io.leme.client.grpc.channel.EndpointPool] has one channel for each endpoint and
/// chooses the one for the next call. [UnaryCalls][io.leme.client.grpc.channel.UnaryCalls] sends
/// requests and retries them by the rules of etcd's own client. `EndpointMonitor` probes the
/// members, and takes calls away from one that falls behind.
/// [StoreExceptions][io.leme.client.grpc.channel.StoreExceptions] converts failures.
/// [ClientContext][io.leme.client.grpc.channel.ClientContext] is what all calls and streams share:
/// the pool, the executors, the clock.
@NullMarked
package io.leme.client.grpc.channel;

import org.jspecify.annotations.NullMarked;
