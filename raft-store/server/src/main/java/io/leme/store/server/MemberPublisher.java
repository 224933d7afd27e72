package io.leme.store.server;

import io.leme.store.command.PublishMember;
import io.leme.store.consensus.Proposer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Publishes the name and the URLs of this member to the cluster, as etcd does at the start of a
/// server. Retries until it succeeds, because it needs a quorum.
final class MemberPublisher {
    private static final Duration RETRY_PAUSE = Duration.ofMillis(200);

    private final Proposer proposer;
    private final ScheduledExecutorService timers;
    private final CompletableFuture<Void> published = new CompletableFuture<>();

    /// @param proposer proposes for the member itself, not for a client
    MemberPublisher(Proposer proposer, ScheduledExecutorService timers) {
        this.proposer = proposer;
        this.timers = timers;
    }

    /// Completes when the cluster knows `member`, whose URLs are sorted as in etcd.
    CompletableFuture<Void> publish(PublishMember member) {
        propose(
                new PublishMember(
                        member.id(),
                        member.name(),
                        member.peerUrls().stream().sorted().toList(),
                        member.clientUrls().stream().sorted().toList()));
        return published;
    }

    private void propose(PublishMember member) {
        var _ =
                proposer.propose(member)
                        .whenComplete((done, failure) -> {
                            if (failure == null) {
                                published.complete(null);
                            } else if (!timers.isShutdown()) {
                                var _ =
                                        timers.schedule(
                                                () -> propose(member),
                                                RETRY_PAUSE.toMillis(),
                                                TimeUnit.MILLISECONDS);
                            }
                        });
    }
}
