package io.leme.store.server;

import io.leme.store.apply.Applier;
import io.leme.store.base.Ticker;
import io.leme.store.config.FollowSettings;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.StoreSettings;
import io.leme.store.consensus.AuthoredProposer;
import io.leme.store.consensus.FatalErrorHandler;
import io.leme.store.follow.FollowThreads;
import io.leme.store.follow.Follower;
import io.leme.store.follow.FollowerParts;
import io.leme.store.follow.SourceNetwork;
import io.leme.store.ratis.RatisNode;
import io.leme.store.rpc.ClientPort;
import io.leme.store.telemetry.Metrics;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Connects a [Follower] to a member, and keeps a member without `--follow` from serving the data
/// of a standby, which it could not keep current.
public final class MemberFollowing implements AutoCloseable {
    private final StoreSettings settings;
    private final RatisNode node;
    private final Applier state;
    private final Optional<Follower> follower;

    /// Set before the standby starts.
    private ClientPort.@Nullable Services services;

    public MemberFollowing(
            StoreSettings settings,
            RatisNode node,
            Applier state,
            AuthoredProposer proposer,
            RandomGenerator random) {
        this.settings = settings;
        this.node = node;
        this.state = state;
        this.follower =
                settings.member()
                        .follow()
                        .map(follow -> new Follower(parts(follow, proposer, random), follow));
    }

    private FollowerParts parts(
            FollowSettings follow, AuthoredProposer proposer, RandomGenerator random) {
        return new FollowerParts(
                settings,
                state,
                proposer,
                node.readIndex(),
                node.leadership(),
                node.peerCalls(),
                () -> Objects.requireNonNull(services).members().ids(),
                bytes ->
                        Objects.requireNonNull(services)
                                .maintenanceServices()
                                .quota()
                                .require(bytes),
                Ticker.SYSTEM,
                random,
                FollowThreads.SYSTEM,
                SourceNetwork.of(follow));
    }

    public Optional<Follower> follower() {
        return follower;
    }

    /// @throws InvalidSettingsException if the flags do not fit the data
    public void start(ClientPort.Services created, ApplyEventDispatcher events, Metrics metrics) {
        services = created;
        if (follower.isPresent()) {
            node.replayed().join();
            events.onFollowed(follower.get()::applied);
            follower.get().start();
            follower.get().register(metrics);
        } else if (isFollower() && state.members().members().size() == 1) {
            node.replayed().join();
            if (isFollower()) {
                throw new InvalidSettingsException(missingFlag());
            }
        }
    }

    /// Has to be called when the member has caught up, because the log before may hold a promotion.
    public void requireFlag(ApplyEventDispatcher events, FatalErrorHandler halt) {
        Runnable check =
                () -> {
                    if (follower.isEmpty() && isFollower()) {
                        halt.halt("a flag is missing", new InvalidSettingsException(missingFlag()));
                    }
                };
        events.onFollowed(check);
        check.run();
    }

    private boolean isFollower() {
        return state.follow().state().isFollower();
    }

    private String missingFlag() {
        return "this cluster is a standby: start it with --follow=%s until it is promoted"
                .formatted(String.join(",", state.follow().state().source().endpoints()));
    }

    @Override
    public void close() throws InterruptedException {
        if (follower.isPresent()) {
            follower.get().close();
        }
    }
}
