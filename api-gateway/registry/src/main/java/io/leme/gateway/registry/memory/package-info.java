/// Cluster-scoped resources whose objects control the running process, such as those of the group
/// `simulation.leme.io`. They are held in memory and end with the process.
///
/// Invariants. An object is in force when its write returns, and no longer when its delete returns:
/// there is no admission, no finalizer and no watch. Unknown fields are refused.
@NullMarked
package io.leme.gateway.registry.memory;

import org.jspecify.annotations.NullMarked;
