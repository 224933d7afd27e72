package io.leme.store.service.cluster;

import io.leme.store.apply.MemberRecord;
import io.leme.store.apply.MemberRegistry;
import io.leme.store.command.MemberChange;
import io.leme.store.command.Result;
import io.leme.store.config.ClusterSettings.MemberAddress;
import io.leme.store.config.SocketUrl;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.Membership;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.consensus.Proposer;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Lists and changes the members of the cluster: its founders, each with what it published at its
/// start, and members that were added later, without removed ones.
///
/// A change is a replicated command. Raft's own membership follows it ([RaftMembershipReconciler]).
///
/// With `--odd-voters` the registry only says who may vote, and Raft says who does. A member that
/// waits for a vote is listed as a learner, but serves all calls.
public final class Members {
    /// A learner that has less of the leader's log cannot be promoted (etcd:
    /// `readyPercentThreshold`).
    private static final double READY_PROGRESS = 0.9;

    /// A promotion waits for Raft's configuration for five seconds at most.
    private static final int VOTE_CHECKS = 250;

    /// A removal takes up to two changes and a transfer of the leadership.
    private static final int REMOVAL_CHECKS = 2 * VOTE_CHECKS;

    private static final long VOTE_CHECK_MILLIS = 20;

    private final Settings settings;
    private final Membership log;
    private final Supplier<MemberRegistry> registry;
    private final ReadIndex readIndex;
    private final Supplier<Proposer> proposers;
    private final long self;
    private final MemberProbe probe;
    private final StrictReconfigCheck strict;
    private final PromotionCounters promotions = new PromotionCounters();
    private volatile boolean learner;

    /// The answer to the last request to this member for its own removal.
    private volatile CompletableFuture<Void> ownRemoval = CompletableFuture.completedFuture(null);

    /// The member list is cached, because periodic checks read it many times a second.
    private volatile @Nullable Listing listing;

    private record Listing(
            MemberRegistry registry, List<MemberRecord> members, ClusterDescription description) {}

    /// @param strict refuse changes that would endanger the quorum (etcd:
    ///   `--strict-reconfig-check`)
    /// @param newId computes the id of a new member from its sorted peer URLs
    public record Settings(
            long clusterId,
            List<MemberAddress> founders,
            boolean strict,
            int maxLearners,
            boolean oddVoters,
            ToLongFunction<List<String>> newId) {
        public Settings {
            founders = List.copyOf(founders);
        }
    }

    /// @param proposers returns a proposer for the current caller
    public Members(
            Settings settings,
            Supplier<MemberRegistry> registry,
            ReadIndex readIndex,
            Supplier<Proposer> proposers,
            LeaderView leadership,
            PeerCalls peers,
            Membership log) {
        this.log = log;
        this.settings = settings;
        this.registry = registry;
        this.readIndex = readIndex;
        this.proposers = proposers;
        this.self = leadership.self();
        this.probe = new MemberProbe(leadership, peers, log::progress);
        this.strict = new StrictReconfigCheck(probe);
    }

    /// Lists all members in the order of their ids. As in etcd, a member that never started has no
    /// client URLs, and a name only if it is a founder.
    public CompletableFuture<List<MemberRecord>> list(boolean linearizable) {
        if (!linearizable) {
            return CompletableFuture.completedFuture(list());
        }
        return readIndex.await().thenApply(passed -> list());
    }

    /// Lists the members that this one knows of, without asking the leader.
    public List<MemberRecord> list() {
        if (!settings.oddVoters) {
            return registered();
        }
        Set<Long> voters = log.voters();
        return registered().stream().map(it -> it.withLearner(!voters.contains(it.id()))).toList();
    }

    private List<MemberRecord> registered() {
        return listing().members;
    }

    private Listing listing() {
        MemberRegistry known = registry.get();
        Listing last = listing;
        if (last == null || !last.registry.equals(known)) {
            List<MemberRecord> members = withFounders(known);
            last = new Listing(known, members, ClusterDescription.of(settings.clusterId, members));
            listing = last;
        }
        return last;
    }

    private List<MemberRecord> withFounders(MemberRegistry known) {
        Map<Long, MemberRecord> all = new HashMap<>();
        known.members().forEach(member -> all.put(member.id(), member));
        for (MemberAddress founder : settings.founders) {
            MemberRecord stored = all.get(founder.id());
            if (stored == null || stored.name().isEmpty()) {
                List<String> urls = stored == null ? sortedUrls(founder) : stored.peerUrls();
                all.put(
                        founder.id(),
                        new MemberRecord(founder.id(), founder.name(), urls, List.of()));
            }
        }
        known.removed().forEach(all::remove);
        return all.values().stream()
                .sorted(Comparator.comparing(MemberRecord::id, Long::compareUnsigned))
                .toList();
    }

    private static List<String> sortedUrls(MemberAddress founder) {
        return founder.peerUrls().stream().map(URI::toString).sorted().toList();
    }

    ClusterDescription describe() {
        return listing().description;
    }

    boolean wasRemoved(long member) {
        return registry.get().removed().contains(member);
    }

    /// The ids of the members in [#list()].
    public List<Long> ids() {
        return registered().stream().map(MemberRecord::id).toList();
    }

    /// True for a member that may lead.
    public boolean isVoter(long member) {
        return list().stream().anyMatch(known -> known.id() == member && !known.learner());
    }

    boolean keepsVotersOdd() {
        return settings.oddVoters;
    }

    /// Those that have published themselves, because a member may withhold its vote until then.
    Set<Long> eligibleToVote() {
        return registry.get().members().stream()
                .filter(member -> !member.learner() && !member.name().isEmpty())
                .map(MemberRecord::id)
                .collect(Collectors.toSet());
    }

    /// True while this member has no vote.
    public boolean lacksVote() {
        return settings.oddVoters ? !log.voters().contains(self) : learner;
    }

    /// True from when this member was added as a learner until it is promoted.
    public boolean isLearner() {
        return learner;
    }

    /// Updates [#isLearner] after a change of members.
    public void refresh() {
        learner = registry.get().member(self).map(MemberRecord::learner).orElse(false);
    }

    /// Adds a member with these peer URLs. It may start from now on.
    public CompletableFuture<MemberRecord> add(List<String> peerUrls, boolean asLearner) {
        List<String> urls = peerUrls.stream().map(String::strip).sorted().toList();
        if (!areValid(urls)) {
            return StoreError.BAD_MEMBER_URLS.failedFuture();
        }
        Proposer bound = proposers.get();
        return readIndex
                .await()
                .thenCompose(passed -> checkAdd(asLearner))
                .thenCompose(_ -> {
                    long id = unusedId(urls);
                    requireNoConflict(id, urls, asLearner);
                    var added =
                            new MemberRecord(
                                    id, "", urls, List.of(), asLearner || settings.oddVoters);
                    return add(bound, new MemberChange.Add(id, urls, asLearner))
                            .thenApply(_ -> added);
                });
    }

    /// The same URLs give the same id for a second, in which their member may be replaced.
    private long unusedId(List<String> urls) {
        long id = settings.newId.applyAsLong(urls);
        while (wasRemoved(id)) {
            id++;
        }
        return id;
    }

    /// Stores the founders that never started first, because the new member knows only stored ones.
    private CompletableFuture<Result> add(Proposer proposer, MemberChange.Add member) {
        CompletableFuture<?>[] founders =
                settings.founders.stream()
                        .map(founder -> store(proposer, founder.id()))
                        .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(founders).thenCompose(_ -> proposer.propose(member));
    }

    /// Stores a founder that is known from the settings only. It may publish itself meanwhile.
    private CompletableFuture<Void> store(Proposer proposer, long id) {
        Optional<MemberRecord> founder = find(id).filter(_ -> registry.get().member(id).isEmpty());
        if (founder.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return proposer.propose(new MemberChange.Add(id, founder.get().peerUrls(), false))
                .handle((_, failure) -> {
                    if (failure != null && registry.get().member(id).isEmpty()) {
                        throw new CompletionException(StoreErrorException.causeOf(failure));
                    }
                    return null;
                });
    }

    private CompletableFuture<Void> checkAdd(boolean asLearner) {
        return settings.strict && !settings.oddVoters
                ? strict.refusalToAdd(list(), asLearner)
                        .thenAccept(StoreErrorException::throwIfPresent)
                : CompletableFuture.completedFuture(null);
    }

    /// Checks URLs before the number of learners, as etcd does.
    private void requireNoConflict(long id, List<String> urls, boolean asLearner) {
        MemberRegistry.requireUnused(list(), id, urls);
        long learners = registered().stream().filter(MemberRecord::learner).count();
        if (asLearner && learners >= settings.maxLearners) {
            throw new StoreErrorException(StoreError.TOO_MANY_LEARNERS);
        }
    }

    /// With `--odd-voters` it completes only when Raft has settled without the member, because the
    /// caller may destroy it next.
    public CompletableFuture<Void> remove(long id) {
        Proposer bound = proposers.get();
        return readIndex
                .await()
                .thenCompose(_ -> {
                    if (wasRemoved(id)) {
                        // A caller that repeats its request takes this error for a success.
                        return awaitRemoval(id, CompletableFuture.completedFuture(null))
                                .thenCompose(_ -> StoreError.MEMBER_NOT_FOUND.failedFuture());
                    }
                    var change = new MemberChange.Remove(id);
                    return checkRemove(id)
                            .thenCompose(_ -> awaitRemoval(id, bound.propose(change)));
                });
    }

    private CompletableFuture<Void> awaitRemoval(long id, CompletableFuture<?> proposed) {
        if (!settings.oddVoters) {
            return proposed.thenApply(_ -> null);
        }
        CompletableFuture<Void> settled =
                proposed.thenCompose(_ -> await(() -> isSettledWithout(id), REMOVAL_CHECKS));
        if (id == self) {
            // This member gets no more entries, so only leftLog() can report the success.
            CompletableFuture<Void> earlier = ownRemoval;
            ownRemoval = settled;
            var _ = settled.thenAccept(earlier::complete);
        }
        return settled;
    }

    /// Whether Raft has committed an odd number of voters, and has no such member.
    boolean isSettledWithout(long id) {
        return log.isRemoved(id) && !log.mayLackVote(id) && log.voters().size() % 2 == 1;
    }

    /// Whether a caller waits for this member's own removal.
    boolean awaitsOwnRemoval() {
        return !ownRemoval.isDone();
    }

    /// Called when the leader has confirmed this member's removal, before it stops.
    void leftLog() {
        ownRemoval.complete(null);
    }

    private CompletableFuture<Void> checkRemove(long id) {
        MemberRecord member = require(id).withLearner(!isVoter(id));
        if (settings.oddVoters && list().stream().allMatch(it -> it.id() == id || it.learner())) {
            List<Long> spares = eligibleToVote().stream().filter(other -> other != id).toList();
            return strict.refusalToHandOver(spares, READY_PROGRESS)
                    .thenAccept(StoreErrorException::throwIfPresent);
        }
        return settings.strict && !member.learner()
                ? strict.refusalToRemove(list(), member)
                        .thenAccept(StoreErrorException::throwIfPresent)
                : CompletableFuture.completedFuture(null);
    }

    /// Gives a member other peer URLs, in the given order as in etcd. The others call it there as
    /// soon as it answers there ([PeerAddresses]).
    public CompletableFuture<Result> update(long id, List<String> peerUrls) {
        List<String> urls = List.copyOf(peerUrls);
        if (!areValid(urls)) {
            return StoreError.BAD_MEMBER_URLS.failedFuture();
        }
        Proposer bound = proposers.get();
        return readIndex
                .await()
                .thenRun(() -> MemberRegistry.requireUnused(list(), require(id).id(), urls))
                .thenCompose(_ -> store(bound, id))
                .thenCompose(_ -> bound.propose(new MemberChange.Update(id, urls)));
    }

    /// Promotes a learner, and completes when it votes, because the caller may stop another member
    /// next. The counters cover requests to this member, whether it leads or not.
    public CompletableFuture<Result> promote(long id) {
        return promotions.counted(proposePromotion(id));
    }

    public PromotionCounters promotions() {
        return promotions;
    }

    private CompletableFuture<Result> proposePromotion(long id) {
        Proposer bound = proposers.get();
        return readIndex
                .await()
                .thenCompose(passed -> {
                    if (!require(id).learner()) {
                        if (settings.oddVoters && !isVoter(id)) {
                            return StoreError.LEARNER_NOT_READY.failedFuture();
                        }
                        // A caller that repeats its request takes this error for a success.
                        return awaitVote(id)
                                .thenCompose(_ -> StoreError.NOT_A_LEARNER.failedFuture());
                    }
                    return probe.progress(id).thenCompose(share -> promote(bound, id, share));
                });
    }

    private CompletableFuture<Result> promote(Proposer proposer, long id, double progress) {
        if (progress < READY_PROGRESS) {
            return StoreError.LEARNER_NOT_READY.failedFuture();
        }
        return settings.strict && !StrictReconfigCheck.mayPromote(list())
                ? StoreError.NOT_ENOUGH_STARTED.failedFuture()
                : proposer.propose(new MemberChange.Promote(id))
                        .thenCompose(result -> awaitVote(id).thenApply(_ -> result));
    }

    /// With `--odd-voters` a promotion only makes a member eligible.
    private CompletableFuture<Void> awaitVote(long id) {
        return await(() -> settings.oddVoters || !log.mayLackVote(id), VOTE_CHECKS);
    }

    private static CompletableFuture<Void> await(BooleanSupplier condition, int checksLeft) {
        if (condition.getAsBoolean()) {
            return CompletableFuture.completedFuture(null);
        }
        if (checksLeft == 0) {
            return StoreError.TIMEOUT.failedFuture();
        }
        return new CompletableFuture<Integer>()
                .completeOnTimeout(checksLeft - 1, VOTE_CHECK_MILLIS, TimeUnit.MILLISECONDS)
                .thenCompose(left -> await(condition, left));
    }

    /// Whether a member answers on its peer port.
    CompletableFuture<Boolean> isReachable(long id) {
        return probe.isReachable(id);
    }

    private Optional<MemberRecord> find(long id) {
        return registered().stream().filter(member -> member.id() == id).findFirst();
    }

    private MemberRecord require(long id) {
        return find(id).orElseThrow(() -> new StoreErrorException(StoreError.MEMBER_NOT_FOUND));
    }

    /// As etcd checks peer URLs: `http://host:port`, without a path.
    private static boolean areValid(List<String> urls) {
        return !urls.isEmpty() && urls.stream().allMatch(Members::isValid);
    }

    private static boolean isValid(String text) {
        try {
            URI url = new URI(text);
            var socket = new SocketUrl(url);
            return ("http".equals(url.getScheme()) || "https".equals(url.getScheme()))
                    && !socket.host().isEmpty()
                    && socket.port() > 0
                    && (url.getPath() == null || url.getPath().isEmpty());
        } catch (URISyntaxException none) {
            return false;
        }
    }
}
