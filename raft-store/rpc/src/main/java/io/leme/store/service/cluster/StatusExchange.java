package io.leme.store.service.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.Membership;
import io.leme.store.consensus.Membership.Peer;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.consensus.PeerEndpoint;
import io.leme.store.consensus.Voter;
import io.leme.store.error.StoreErrorException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends what this member knows of the cluster ([KnownCluster]) to those that may not learn it from
/// the log: a leader to members that are behind, a member without a leader to all. They answer with
/// their part in the election, which a member without a leader logs every few seconds.
///
/// [#run] has to be called once a second by one thread.
public final class StatusExchange {
    private static final Logger LOG = LoggerFactory.getLogger(StatusExchange.class);
    private static final byte STATUS = 23;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int RUNS_BETWEEN_REPORTS = 5;

    private final LeaderView leadership;
    private final Voter voter;
    private final Membership membership;
    private final PeerCalls peers;
    private final KnownCluster known;
    private final PeerAddresses addresses;
    private long runsWithoutLeader;

    public StatusExchange(
            LeaderView leadership,
            Voter voter,
            Membership membership,
            PeerCalls peers,
            KnownCluster known,
            PeerAddresses addresses) {
        this.leadership = leadership;
        this.voter = voter;
        this.membership = membership;
        this.peers = peers;
        this.known = known;
        this.addresses = addresses;
        peers.serve(
                STATUS,
                theirs -> {
                    known.learn(theirs);
                    return CompletableFuture.completedFuture(voter.describe().getBytes(UTF_8));
                });
    }

    public void run() {
        if (leadership.leader().isPresent()) {
            runsWithoutLeader = 0;
            if (leadership.isLeader()) {
                others().stream().filter(id -> membership.progress(id) < 1).forEach(this::tell);
            }
        } else if (++runsWithoutLeader % RUNS_BETWEEN_REPORTS == 0) {
            long seconds = runsWithoutLeader;
            var _ = report().thenAccept(text -> LOG.warn("no leader for {} s: {}", seconds, text));
        } else {
            others().forEach(this::tell);
        }
    }

    /// Describes the state of this member and of each other one, in one line.
    CompletableFuture<String> report() {
        String own = "this member (%x): %s".formatted(leadership.self(), voter.describe());
        CompletableFuture<String> all = CompletableFuture.completedFuture(own);
        for (long other : others()) {
            all = all.thenCombine(report(other), (before, next) -> before + "; " + next);
        }
        return all;
    }

    private CompletableFuture<String> report(long member) {
        Optional<PeerEndpoint> endpoint = addresses.of(member);
        if (endpoint.isEmpty()) {
            return CompletableFuture.completedFuture("member %x: no address".formatted(member));
        }
        return exchange(member)
                .exceptionallyCompose(
                        _ -> membership.probe(endpoint.get()).handle(StatusExchange::withoutStatus))
                .thenApply(
                        status -> "member %x at %s: %s".formatted(member, endpoint.get(), status));
    }

    private static String withoutStatus(@Nullable Void answered, @Nullable Throwable silent) {
        return silent == null
                ? "reachable, but reports no status (an older release)"
                : String.valueOf(StoreErrorException.causeOf(silent).getMessage());
    }

    private void tell(long member) {
        var _ = exchange(member);
    }

    private CompletableFuture<String> exchange(long member) {
        return peers.call(member, STATUS, known.encode(), TIMEOUT)
                .thenApply(reply -> new String(reply, UTF_8));
    }

    private List<Long> others() {
        return Stream.concat(
                        known.description().peerUrls().keySet().stream(),
                        membership.current().stream().map(Peer::id))
                .filter(id -> id != leadership.self())
                .distinct()
                .toList();
    }
}
