package io.leme.store.ratis.health;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.Membership;
import io.leme.store.consensus.Voter;
import io.leme.store.error.StoreErrorException;
import io.leme.store.ratis.leadership.ElectionTimeout;
import io.leme.store.ratis.peer.PeerChannels;
import io.leme.store.ratis.peer.PeerReply;
import io.leme.store.ratis.peer.PeerUnreachableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Exchanges reports with the other members. Both a call and its reply carry one, so a member whose
/// connections work in one direction only still learns what the others see.
///
/// Holds one report for each member. Threads: any.
public final class HealthExchange {
    /// Kind of the peer call.
    public static final byte KIND = 4;

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(7);

    private final LeaderView leadership;
    private final Membership membership;
    private final Voter voter;
    private final PeerChannels channels;
    private final Ticker clock;
    private final ElectionTimeout timeout;
    private final Map<Long, Contact> contacts = new ConcurrentHashMap<>();
    private volatile byte[] own;
    private volatile Set<HealthReport.Flag> sentFlags = Set.of();

    /// @param clock stands still while this member reads no messages, so that its own stall is not
    ///   taken for the silence of others
    public HealthExchange(
            LeaderView leadership,
            Membership membership,
            Voter voter,
            PeerChannels channels,
            Ticker clock,
            ElectionTimeout timeout) {
        this.leadership = leadership;
        this.membership = membership;
        this.voter = voter;
        this.channels = channels;
        this.clock = clock;
        this.timeout = timeout;
        own = HealthReport.unfit(leadership.self()).encode();
    }

    /// Serves the call of another member.
    public CompletableFuture<byte[]> answer(byte[] payload) {
        HealthReport report = HealthReport.decode(payload);
        Optional.ofNullable(contacts.get(report.member())).ifPresent(from -> from.heard(report));
        return CompletableFuture.completedFuture(own);
    }

    Optional<HealthReport> lastReport(long member) {
        return Optional.ofNullable(contacts.get(member)).flatMap(contact -> contact.report);
    }

    /// Calls each member of the last view. While there is no news, every second call is left out,
    /// because under a light load these calls are a noticeable part of all messages.
    void send(HealthReport report) {
        boolean news = !report.flags().equals(sentFlags) || showsTrouble(report);
        sentFlags = report.flags();
        own = report.encode();
        for (Contact contact : contacts.values()) {
            // A member whose own calls are blocked hears of the others only by theirs.
            boolean needed =
                    news || contact.report.filter(HealthExchange::showsTrouble).isPresent();
            if (contact.justAnswered.getAndSet(false) && !needed) {
                contact.skip();
            } else {
                contact.call();
            }
        }
    }

    private static boolean showsTrouble(HealthReport report) {
        return !report.isFit()
                || report.has(HealthReport.Flag.COMPARES_SYNCS)
                || !report.unreached().isEmpty();
    }

    /// A member counts as silent after three rounds, or later if the election timeout has grown.
    PeerView view(Duration round) {
        List<Membership.Peer> members = membership.current();
        long self = leadership.self();
        Set<Long> others = ids(members, member -> member.id() != self);
        Set<Long> voters = ids(members, member -> !member.learner());
        contacts.keySet().retainAll(others);
        long sinceNanos = clock.nanos() - Math.max(3 * round.toNanos(), timeout.nanos());
        List<HealthReport> reports = new ArrayList<>();
        Set<Long> unreached = new HashSet<>();
        for (long id : others) {
            Contact contact = contacts.computeIfAbsent(id, Contact::new);
            if (voters.contains(id) && contact.heardNanos - sinceNanos >= 0) {
                contact.report.ifPresent(reports::add);
            }
            if (contact.answeredNanos - sinceNanos < 0) {
                unreached.add(id);
            }
        }
        boolean votes = voter.history() == Voter.History.INTACT;
        return new PeerView(self, leadership.leader(), votes, voters, reports, unreached);
    }

    private static Set<Long> ids(
            List<Membership.Peer> members, Predicate<Membership.Peer> condition) {
        return members.stream()
                .filter(condition)
                .map(Membership.Peer::id)
                .collect(Collectors.toSet());
    }

    private final class Contact {
        private final long member;
        private final AtomicBoolean justAnswered = new AtomicBoolean();
        private volatile Optional<HealthReport> report = Optional.empty();
        private volatile long heardNanos;
        private volatile long answeredNanos = clock.nanos();

        Contact(long member) {
            this.member = member;
        }

        /// A round without a call does not count as silence.
        void skip() {
            answeredNanos = clock.nanos();
            heardNanos = answeredNanos;
        }

        void call() {
            var _ =
                    channels.callUncounted(member, KIND, own, CALL_TIMEOUT)
                            .whenComplete((reply, failure) -> {
                                if (failure == null) {
                                    answered(HealthReport.decode(PeerReply.unwrap(reply)));
                                } else if (StoreErrorException.causeOf(failure)
                                                instanceof PeerUnreachableException failed
                                        && failed.isUnserved()) {
                                    answered(HealthReport.assumed(member));
                                }
                            });
        }

        /// Ignores another member that has taken the address.
        private void answered(HealthReport latest) {
            if (latest.member() == member) {
                answeredNanos = clock.nanos();
                heard(latest);
                justAnswered.set(true);
            }
        }

        void heard(HealthReport latest) {
            report = Optional.of(latest);
            heardNanos = clock.nanos();
        }
    }
}
