/// Starts and stops what a gateway does for services by itself: the repair of allocations, the
/// service `kubernetes`, and its identity lease.
///
/// Called by `server`.
@NullMarked
package io.leme.gateway.server.service;

import org.jspecify.annotations.NullMarked;
