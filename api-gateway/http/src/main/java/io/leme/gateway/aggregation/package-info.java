/// Aggregated API servers: those that serve groups of their own behind this gateway, as an
/// `APIService` says for each.
///
/// [ClusterServices] finds their services, and those of webhooks.
///
/// Called by `http.forward`, which forwards requests, and by `server`. Threads: any; each server
/// has a thread that checks it.
@NullMarked
package io.leme.gateway.aggregation;

import org.jspecify.annotations.NullMarked;
