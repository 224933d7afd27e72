/// The patches of Ratis that need the package-private classes of its log.
///
/// `org.apache.ratis.server.impl` has the other patches.
package org.apache.ratis.server.raftlog.segmented;
