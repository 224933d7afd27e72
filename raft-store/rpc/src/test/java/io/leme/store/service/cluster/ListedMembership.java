package io.leme.store.service.cluster;

import io.leme.store.consensus.Membership;
import io.leme.store.consensus.PeerEndpoint;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/// A log whose members are a list. A change lasts until the test ends it.
final class ListedMembership implements Membership {
    final List<Peer> peers = new CopyOnWriteArrayList<>();
    final Map<Long, String> known = new HashMap<>();
    final Set<String> answering = new HashSet<>();
    final CompletableFuture<Void> ended = new CompletableFuture<>();
    double progress = 1;
    List<Peer> wanted = List.of();
    CompletableFuture<Void> change = CompletableFuture.completedFuture(null);

    static Peer peer(long id) {
        return new Peer(id, "log", (int) id, false);
    }

    @Override
    public List<Peer> current() {
        return List.copyOf(peers);
    }

    @Override
    public CompletableFuture<Void> change(List<Peer> next) {
        wanted = List.copyOf(next);
        change = new CompletableFuture<>();
        return change;
    }

    @Override
    public void setAddress(long id, PeerEndpoint endpoint) {
        known.put(id, endpoint.toString());
    }

    @Override
    public CompletableFuture<Void> probe(PeerEndpoint endpoint) {
        return answering.contains(endpoint.toString())
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(new IOException("refused"));
    }

    @Override
    public double progress(long id) {
        return progress;
    }

    @Override
    public Set<Long> voters() {
        return peers.stream()
                .filter(peer -> !peer.learner())
                .map(Peer::id)
                .collect(Collectors.toSet());
    }

    @Override
    public void skipStalledCatchUp(LongPredicate unwanted) {}

    @Override
    public boolean isInSync(long id) {
        return progress == 1;
    }

    @Override
    public boolean mayLackVote(long id) {
        return peers.stream().anyMatch(peer -> peer.id() == id && peer.learner());
    }

    @Override
    public boolean isRemoved(long id) {
        return peers.stream().noneMatch(peer -> peer.id() == id);
    }

    @Override
    public CompletableFuture<Void> expectRemoval() {
        return ended;
    }
}
