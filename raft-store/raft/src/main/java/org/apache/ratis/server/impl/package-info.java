/// Patches of Ratis that need its package-private or private members, one class for each gap.
///
/// Each class says what Ratis does, what would go wrong without the patch, and which test shows it.
/// docs/internals/ratis.md lists all gaps. [RatisInternals] alone looks private members up, and
/// stops the start with another version of Ratis.
///
/// Patches that need no more than Ratis' public API are in `io.leme.store.ratis.replication`.
@NullMarked
package org.apache.ratis.server.impl;

import org.jspecify.annotations.NullMarked;
