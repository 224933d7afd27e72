/// The part of a patch of Ratis 3.3.0 that needs the package-private tasks of its log.
///
/// Installed by `org.apache.ratis.server.impl`, which has the other patches.
package org.apache.ratis.server.raftlog.segmented;
