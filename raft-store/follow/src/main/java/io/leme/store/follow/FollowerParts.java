package io.leme.store.follow;

import io.leme.store.apply.Applier;
import io.leme.store.base.Ticker;
import io.leme.store.config.StoreSettings;
import io.leme.store.consensus.AuthoredProposer;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.consensus.ReadIndex;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// What following needs of a member.
///
/// @param proposer proposes for the member itself, not for a client
/// @param members the ids of all members
/// @param quota throws if there is no room for so many bytes
public record FollowerParts(
        StoreSettings settings,
        Applier state,
        AuthoredProposer proposer,
        ReadIndex readIndex,
        LeaderView leadership,
        PeerCalls peers,
        Supplier<List<Long>> members,
        LongConsumer quota,
        Ticker ticker,
        RandomGenerator random,
        FollowThreads threads,
        SourceNetwork network) {}
