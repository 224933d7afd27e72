/// Aggregated API servers, which serve their own API groups behind this gateway. An `APIService`
/// registers each.
///
/// [ClusterServices] finds their services, and those of webhooks.
///
/// Threads: any; each server has a thread that checks it.
@NullMarked
package io.leme.gateway.aggregation;

import org.jspecify.annotations.NullMarked;
