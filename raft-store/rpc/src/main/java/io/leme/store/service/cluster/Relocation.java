package io.leme.store.service.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.store.consensus.PeerCalls;
import io.leme.store.consensus.PeerEndpoint;
import io.leme.store.error.StoreErrorException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets members find each other at peer URLs that the log does not have yet. A member that has
/// moved announces its id and URL wherever others may be, and they answer with theirs. That needs
/// no quorum, so all may move at once. Once there is one, each puts its URL into the log.
///
/// A member is not called at a new URL while it answers at another, because one of the two runs on
/// a copied disk.
///
/// Threads: any.
public final class Relocation {

    private static final Logger LOG = LoggerFactory.getLogger(Relocation.class);

    /// Request and reply are a [Place]. A request may be empty, and then only asks.
    private static final byte LOCATE = 48;

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Place self;
    private final Members members;
    private final PeerAddresses addresses;
    private final Dialer dialer;

    /// Calls whichever member of this cluster is at an endpoint.
    public interface Dialer {
        CompletableFuture<byte[]> call(
                PeerEndpoint endpoint, byte kind, byte[] payload, Duration timeout);
    }

    /// @param original in a reply, another URL at which the caller's id answers; or else empty
    private record Place(long id, String url, String original) {
        byte[] encode() {
            return String.join(" ", Long.toHexString(id), url, original).getBytes(UTF_8);
        }

        static Place decode(byte[] bytes) {
            String[] words = new String(bytes, UTF_8).split(" ", -1);
            return new Place(Long.parseUnsignedLong(words[0], 16), words[1], words[2]);
        }
    }

    /// @param url the peer URL that this member advertises
    public Relocation(
            long self,
            String url,
            Members members,
            PeerAddresses addresses,
            PeerCalls peers,
            Dialer dialer) {
        this.self = new Place(self, url, "");
        this.members = members;
        this.addresses = addresses;
        this.dialer = dialer;
        peers.serve(LOCATE, this::answer);
    }

    private CompletableFuture<byte[]> answer(byte[] request) {
        return request.length == 0
                ? CompletableFuture.completedFuture(self.encode())
                : follow(Place.decode(request))
                        .thenApply(original -> new Place(self.id, self.url, original).encode());
    }

    /// Calls a member at its place from now on, or else returns the URL of its original.
    private CompletableFuture<String> follow(Place place) {
        PeerEndpoint endpoint = PeerAddresses.endpoints(List.of(place.url)).getFirst();
        CompletableFuture<Optional<Place>> before =
                addresses
                        .of(place.id)
                        .filter(current -> !current.equals(endpoint))
                        .map(current ->
                                dialer.call(current, LOCATE, new byte[0], TIMEOUT)
                                        .thenApply(reply -> Optional.of(Place.decode(reply)))
                                        .exceptionally(_ -> Optional.empty()))
                        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
        return before.thenApply(found -> {
            Optional<Place> original =
                    (place.id == self.id ? Optional.of(self) : found)
                            .filter(other -> other.id == place.id && !other.url.equals(place.url));
            if (original.isEmpty()) {
                addresses.locate(place.id, endpoint);
            }
            return original.map(Place::url).orElse("");
        });
    }

    /// This member's move to the URL that it advertises. [#run] has to be called once a second.
    public final class Move implements Runnable {
        private final List<PeerEndpoint> others;
        private final BooleanSupplier caughtUp;
        private final Set<PeerEndpoint> calling = ConcurrentHashMap.newKeySet();
        private final Set<PeerEndpoint> reported = ConcurrentHashMap.newKeySet();
        private final CompletableFuture<Void> completed = new CompletableFuture<>();
        private CompletableFuture<?> update = CompletableFuture.completedFuture(null);

        /// @param others the peer URLs at which other members may be
        /// @param caughtUp whether this member has applied an entry that it proposed
        public Move(List<String> others, BooleanSupplier caughtUp) {
            this.others = PeerAddresses.endpoints(others);
            this.caughtUp = caughtUp;
        }

        /// Completes when the log has the URL, and fails if the original answers.
        public CompletableFuture<Void> completed() {
            return completed.copy();
        }

        @Override
        public synchronized void run() {
            boolean current = caughtUp.getAsBoolean();
            Optional<Long> holder =
                    members.list().stream()
                            .filter(member -> member.peerUrls().contains(self.url))
                            .map(member -> member.id())
                            .findFirst();
            if (current && holder.equals(Optional.of(self.id))) {
                completed.complete(null);
                return;
            }
            others.forEach(this::announce);
            if (current && update.isDone()) {
                update = record(holder);
            }
        }

        /// A member whose URL this one has taken gets an unreachable URL until it has recorded its
        /// new one. Otherwise, members that have exchanged addresses would wait for each other.
        private CompletableFuture<?> record(Optional<Long> holder) {
            return holder.map(id ->
                            members.update(id, List.of("https://%x.invalid:2380".formatted(id))))
                    .orElseGet(() -> members.update(self.id, List.of(self.url)))
                    .whenComplete((_, failure) -> {
                        if (failure != null) {
                            LOG.warn("{} is not in the log yet: {}", self.url, reason(failure));
                        }
                    });
        }

        private void announce(PeerEndpoint endpoint) {
            if (!calling.add(endpoint)) {
                return;
            }
            var _ =
                    // The other member first calls the old URL.
                    dialer.call(endpoint, LOCATE, self.encode(), TIMEOUT.multipliedBy(2))
                            .thenApply(Place::decode)
                            .thenCompose(this::accept)
                            .whenComplete((_, failure) -> {
                                calling.remove(endpoint);
                                if (failure != null && reported.add(endpoint)) {
                                    LOG.info(
                                            "looking for members later than 0.5: {}",
                                            reason(failure));
                                }
                            });
        }

        private CompletableFuture<String> accept(Place reply) {
            if (!reply.original.isEmpty()) {
                completed.completeExceptionally(
                        new IOException("this member is running at " + reply.original));
            }
            return follow(reply);
        }
    }

    private static String reason(Throwable failure) {
        return String.valueOf(StoreErrorException.causeOf(failure).getMessage());
    }
}
