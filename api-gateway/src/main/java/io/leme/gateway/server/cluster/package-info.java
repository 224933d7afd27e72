/// Assembles what `--nodes` adds to the gateway: the controller manager, the scheduler and the
/// simulated nodes, and their in-process transport to the API. Without that flag, no class of this
/// package is loaded.
@NullMarked
package io.leme.gateway.server.cluster;

import org.jspecify.annotations.NullMarked;
