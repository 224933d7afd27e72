package io.leme.store.service.cluster;

import io.leme.store.apply.MemberRecord;
import io.leme.store.apply.MemberRegistry;
import io.leme.store.command.MemberChange;
import io.leme.store.command.Result;
import io.leme.store.config.ClusterSettings.MemberAddress;
import io.leme.store.config.SocketUrl;
import io.leme.store.consensus.Leadership;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/// Lists and changes the members of the cluster: its founders, each with what it published at its
/// start, and members that were added later, without removed ones.
///
/// A change is a replicated command. Raft's own membership follows it ([RaftMembershipReconciler]).
public final class Members {
    /// A learner that has less of the leader's log cannot be promoted (etcd:
    /// `readyPercentThreshold`).
    private static final double READY_PROGRESS = 0.9;

    /// A promotion waits for Raft's configuration for five seconds at most.
    private static final int VOTE_CHECKS = 250;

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

    /// @param strict refuse changes that would endanger the quorum (etcd:
    ///   `--strict-reconfig-check`)
    /// @param newId computes the id of a new member from its sorted peer URLs
    public record Settings(
            long clusterId,
            List<MemberAddress> founders,
            boolean strict,
            int maxLearners,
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
            Leadership leadership,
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
        MemberRegistry known = registry.get();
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
        return ClusterDescription.of(settings.clusterId, list());
    }

    boolean wasRemoved(long member) {
        return registry.get().removed().contains(member);
    }

    /// The ids of the members in [#list()].
    public List<Long> ids() {
        return list().stream().map(MemberRecord::id).toList();
    }

    /// True for a member that may lead.
    public boolean isVoter(long member) {
        return list().stream().anyMatch(known -> known.id() == member && !known.learner());
    }

    /// True while this member has no vote.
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
        long id = settings.newId.applyAsLong(urls);
        return readIndex
                .await()
                .thenCompose(passed -> checkAdd(asLearner))
                .thenRun(() -> requireNoConflict(id, urls, asLearner))
                .thenCompose(_ -> add(bound, new MemberChange.Add(id, urls, asLearner)))
                .thenApply(done -> new MemberRecord(id, "", urls, List.of(), asLearner));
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
        return settings.strict
                ? strict.refusalToAdd(list(), asLearner).thenAccept(Members::failIfPresent)
                : CompletableFuture.completedFuture(null);
    }

    /// Checks URLs before the number of learners, as etcd does.
    private void requireNoConflict(long id, List<String> urls, boolean asLearner) {
        requireUnused(urls, id);
        long learners = list().stream().filter(MemberRecord::learner).count();
        if (asLearner && learners >= settings.maxLearners) {
            throw new StoreErrorException(StoreError.TOO_MANY_LEARNERS);
        }
    }

    public CompletableFuture<Result> remove(long id) {
        Proposer bound = proposers.get();
        return readIndex
                .await()
                .thenCompose(passed -> checkRemove(require(id)))
                .thenCompose(_ -> bound.propose(new MemberChange.Remove(id)));
    }

    private CompletableFuture<Void> checkRemove(MemberRecord member) {
        return settings.strict && !member.learner()
                ? strict.refusalToRemove(list(), member).thenAccept(Members::failIfPresent)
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
                .thenRun(() -> requireUnused(urls, require(id).id()))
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
                        // A caller that repeats its request takes this error for a success.
                        return awaitVote(id, VOTE_CHECKS)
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
                        .thenCompose(result -> awaitVote(id, VOTE_CHECKS).thenApply(_ -> result));
    }

    private CompletableFuture<Void> awaitVote(long id, int checksLeft) {
        if (!log.mayLackVote(id)) {
            return CompletableFuture.completedFuture(null);
        }
        if (checksLeft == 0) {
            return StoreError.TIMEOUT.failedFuture();
        }
        return new CompletableFuture<Integer>()
                .completeOnTimeout(checksLeft - 1, VOTE_CHECK_MILLIS, TimeUnit.MILLISECONDS)
                .thenCompose(left -> awaitVote(id, left));
    }

    private void requireUnused(List<String> urls, long owner) {
        if (list().stream()
                .filter(member -> member.id() != owner)
                .anyMatch(member -> member.peerUrls().stream().anyMatch(urls::contains))) {
            throw new StoreErrorException(StoreError.PEER_URL_EXISTS);
        }
    }

    /// Whether a member answers on its peer port.
    CompletableFuture<Boolean> isReachable(long id) {
        return probe.isReachable(id);
    }

    private Optional<MemberRecord> find(long id) {
        return list().stream().filter(member -> member.id() == id).findFirst();
    }

    private MemberRecord require(long id) {
        return find(id).orElseThrow(() -> new StoreErrorException(StoreError.MEMBER_NOT_FOUND));
    }

    private static void failIfPresent(Optional<StoreError> refusal) {
        if (refusal.isPresent()) {
            throw new StoreErrorException(refusal.get());
        }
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
