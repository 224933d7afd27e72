/// `leme bench gateway`: creates, reads, updates, lists and watches pods, and renews node leases.
/// Several API servers are measured in turn.
///
/// [GatewayRun] has the scenarios, and [LoadSession] their requests. [GatewayTraining] sends the
/// requests under which the launcher records the AOT cache.
@NullMarked
package io.leme.bench.gateway;

import org.jspecify.annotations.NullMarked;
