package io.leme.store.server;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.leme.store.apply.Applier;
import io.leme.store.apply.MemberRecord;
import io.leme.store.command.Command;
import io.leme.store.command.MemberChange;
import io.leme.store.command.MetaChange.BumpRevision;
import io.leme.store.command.PublishMember;
import io.leme.store.config.ClusterSettings.MemberAddress;
import io.leme.store.config.StoreSettings;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.Membership;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.consensus.Proposer;
import io.leme.store.consensus.Voter;
import io.leme.store.ratis.RatisNode;
import io.leme.store.server.metrics.AppliedCounters;
import io.leme.store.service.cluster.ClockComparison;
import io.leme.store.service.cluster.FirstStartCheck;
import io.leme.store.service.cluster.FormatUpgrade;
import io.leme.store.service.cluster.KnownCluster;
import io.leme.store.service.cluster.Members;
import io.leme.store.service.cluster.PeerAddresses;
import io.leme.store.service.cluster.RaftMembershipReconciler;
import io.leme.store.service.cluster.Relocation;
import io.leme.store.service.cluster.RevisionClock;
import io.leme.store.service.cluster.SelfRemoval;
import io.leme.store.service.cluster.StatusExchange;
import io.leme.store.service.cluster.TimeCorrection;
import io.leme.store.storage.StateFormat;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the tasks that depend on the members of the cluster: the format they agree to, their clocks
/// and addresses, Raft's membership, this member's vote, and its stop after it was removed.
public final class MembershipTasks {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipTasks.class);
    private static final Duration CHECK = Duration.ofMillis(200);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(200);
    private static final Duration EXCHANGE = Duration.ofSeconds(1);

    private final RatisNode node;
    private final Members members;
    private final StoreExecutors threads;
    private final PeerAddresses addresses;
    private final StatusExchange exchange;
    private final Relocation relocation;
    private final RaftMembershipReconciler reconciler;
    private final SelfRemoval removal;
    private final FirstStartCheck firstStart;
    private final Applier state;
    private final int maxFormat;
    private final boolean oddVoters;
    private final PeriodicTasks tasks;

    public MembershipTasks(
            StoreSettings settings,
            RatisNode node,
            Members members,
            Applier state,
            StoreExecutors threads,
            PeriodicTasks tasks) {
        this.oddVoters = settings.member().reconfiguration().oddVoters();
        this.tasks = tasks;
        this.node = node;
        this.members = members;
        this.threads = threads;
        this.state = state;

        this.maxFormat = Math.min(StateFormat.LATEST, settings.member().maintenance().maxFormat());
        LeaderView leadership = node.leadership();
        Membership log = node.membership();
        PeerCalls peers = node.peerCalls();
        Path directory = settings.member().dataDirectory();
        var known =
                new KnownCluster(
                        directory, members, () -> state.applied().index(), peers, threads.disks);
        addresses = new PeerAddresses(self(settings), known, members, log);
        String url = settings.member().urls().peer().getFirst().toString();
        relocation =
                new Relocation(leadership.self(), url, members, addresses, peers, node::callAt);
        exchange = new StatusExchange(leadership, node.voter(), log, peers, known, addresses);
        reconciler =
                new RaftMembershipReconciler(
                        members, state::members, log, leadership, tasks::submit);
        removal =
                new SelfRemoval(
                        leadership,
                        members,
                        state::members,
                        log,
                        reconciler,
                        peers,
                        addresses::members);
        firstStart =
                new FirstStartCheck(leadership.self(), node.voter(), log, peers, threads.disks);
    }

    /// Completes when this member was removed from its cluster and should stop.
    public CompletableFuture<Void> start(ApplyEventDispatcher events) {
        events.join(() -> tasks.submit(this::membersChanged));
        node.refuse(reconciler::isExcluded);
        tasks.submit(removal::run);
        members.refresh();
        addresses.run();
        firstStart.start();
        tasks.schedule(CHECK, addresses::run);
        tasks.schedule(CHECK, reconciler::run);
        tasks.schedule(CHECK, removal::run);
        tasks.schedule(EXCHANGE, exchange::run);
        return removal.completed()
                .thenRun(
                        () -> LOG.info("the member has been permanently removed from the cluster"));
    }

    public FormatUpgrade upgradeFormat(
            AppliedCounters applied, Proposer proposer, RevisionClock clock) {
        var correction = new TimeCorrection(clock, node.leadership(), state, proposer);
        tasks.schedule(CHECK, correction::run);
        var formats =
                new FormatUpgrade.Formats(
                        maxFormat, applied::hasLargeValues, correction::isDue, state::format);
        var upgrade =
                new FormatUpgrade(
                        formats,
                        node.leadership(),
                        members::ids,
                        node.peerCalls(),
                        node.readIndex(),
                        proposer);
        tasks.schedule(EXCHANGE, upgrade::run);
        return upgrade;
    }

    public void compareClocks(RevisionClock clock) {
        var comparison =
                new ClockComparison(
                        clock,
                        node.leadership(),
                        () -> members.ids().stream().filter(members::isVoter).toList(),
                        node.peerCalls());
        comparison.run();
        tasks.schedule(EXCHANGE, comparison::run);
        node.leadership()
                .addListener(
                        new LeaderView.Listener() {
                            @Override
                            public void leaderChanged(OptionalLong leader) {
                                tasks.submit(comparison::run);
                            }
                        });
    }

    /// Completes when the cluster knows `self`, and has bumped its revision if that was due.
    ///
    /// A member that had lost its data votes again then, because it has applied an entry that it
    /// has proposed since its start.
    public CompletableFuture<Void> publish(Proposer proposer, PublishMember self) {
        Voter voter = node.voter();
        return firstStart
                .known()
                .thenCompose(_ -> proposeUntilApplied(afterRefill(proposer), self))
                .thenCompose(_ -> bumpIfDue(proposer))
                .thenCompose(_ -> moveIfAlone(proposer, self))
                .thenCompose(_ ->
                        voter.history() == Voter.History.LOST
                                ? CompletableFuture.runAsync(() -> refilled(voter), threads.disks)
                                : CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<Void> bumpIfDue(Proposer proposer) {
        if (!state.awaitsBump()) {
            return CompletableFuture.completedFuture(null);
        }
        var bump = BumpRevision.beyond(state.revision(), System.currentTimeMillis());
        return proposeUntilApplied(proposer, bump)
                .thenRun(() -> LOG.info("bumped the revision to {}", state.revision()));
    }

    /// As [Relocation.Move].
    public CompletableFuture<Void> move(List<String> others, CompletableFuture<Void> published) {
        var move = relocation.new Move(others, published::isDone);
        tasks.submit(move);
        var _ = published.thenRun(() -> tasks.submit(move));
        tasks.schedule(EXCHANGE, move);
        return move.completed();
    }

    /// With `--odd-voters` the only member takes the peer URLs that it advertises now, because
    /// nobody calls it at the old ones.
    private CompletableFuture<Void> moveIfAlone(Proposer proposer, PublishMember self) {
        List<MemberRecord> all = members.list();
        boolean moved =
                all.size() == 1
                        && all.getFirst().id() == self.id()
                        && !all.getFirst().peerUrls().equals(self.peerUrls());
        if (!oddVoters || !moved) {
            return CompletableFuture.completedFuture(null);
        }
        if (state.auth().enabled()) {
            LOG.warn("only root may change this member's peer URLs: run 'etcdctl member update'");
            return CompletableFuture.completedFuture(null);
        }
        LOG.info("the peer URLs of this member are {} from now on", self.peerUrls());
        return proposeUntilApplied(proposer, new MemberChange.Update(self.id(), self.peerUrls()));
    }

    /// Retries, because it needs a quorum.
    private CompletableFuture<Void> proposeUntilApplied(Proposer proposer, Command command) {
        var applied = new CompletableFuture<Void>();
        propose(proposer, command, applied);
        return applied;
    }

    private void propose(Proposer proposer, Command command, CompletableFuture<Void> applied) {
        Runnable retry = () -> propose(proposer, command, applied);
        var proposed = proposer.propose(command);
        var _ =
                proposed.whenComplete((_, failure) -> {
                    if (failure == null) {
                        applied.complete(null);
                    } else if (!threads.timers.isShutdown()) {
                        long millis = RETRY_PAUSE.toMillis();
                        var _ = threads.timers.schedule(retry, millis, MILLISECONDS);
                    }
                });
    }

    /// A member that lost its data proposes only when it has caught up. Otherwise its entry could
    /// be part of the checkpoint that it fetches, and it would wait for that entry until the
    /// timeout.
    private Proposer afterRefill(Proposer proposer) {
        return command ->
                node.voter().history() == Voter.History.LOST
                        ? node.readIndex().await().thenCompose(_ -> proposer.propose(command))
                        : proposer.propose(command);
    }

    private static void refilled(Voter voter) {
        try {
            voter.refilled();
            LOG.info("this member is refilled, and votes again");
        } catch (UncheckedIOException failure) {
            LOG.error(
                    "this member is refilled, but withholds its vote until its next start",
                    failure);
        }
    }

    private void membersChanged() {
        members.refresh();
        addresses.run();
        removal.run();
    }

    private static PeerAddresses.Self self(StoreSettings settings) {
        Map<Long, List<String>> urls = new HashMap<>();
        for (MemberAddress member : settings.cluster().members()) {
            urls.put(member.id(), member.peerUrls().stream().map(URI::toString).toList());
        }
        return new PeerAddresses.Self(
                settings.member().id(),
                RatisSettingsFactory.listensWithTls(settings),
                urls,
                settings.member().reconfiguration().oddVoters());
    }
}
