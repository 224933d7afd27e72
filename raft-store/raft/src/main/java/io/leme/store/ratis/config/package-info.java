/// Settings of a member's log: [RatisSettings] are ours, [RatisProperties] are Ratis' own with the
/// reasons for each, [PeerIds] converts member and cluster ids to Ratis'.
@NullMarked
package io.leme.store.ratis.config;

import org.jspecify.annotations.NullMarked;
