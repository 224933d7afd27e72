package io.leme.store.consensus;

import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// The judgment of this member's health against that of its peers, which is made in rounds.
///
/// Threads: any.
public interface Health {
    /// That of the last round.
    Verdict verdict();

    /// Calls `listener` after each round, on one thread. It must not block.
    void onVerdict(Consumer<Verdict> listener);

    /// Adds the reads of clients to the judgment. Both arguments are asked once in each round.
    ///
    /// @param blocked whether a read has waited for the disk since the last call
    /// @param failures counts the reads in which the storage has failed
    void watchReads(BooleanSupplier blocked, LongSupplier failures);

    /// Adds the free space to the judgment. It is asked once in each round.
    void watchSpace(Supplier<DiskSpace> space);

    /// Adds damage to the judgment. The member stays sick until it ends.
    ///
    /// @param whenSpared called once, when this member's clients have left and the others can
    ///   commit without it. It must not block.
    void damaged(Runnable whenSpared);

    /// The paths between any two members that have been broken for some seconds, as far as this
    /// member has seen or heard.
    Set<Link> brokenLinks();

    /// The calls of one member to another, by their IDs.
    record Link(long from, long to) {}

    /// A part of a member that can be sick.
    enum Part {
        LOG("the writing of the log", "is much slower than on the other members"),
        APPLY("the apply thread", "hangs"),
        READS("a read of the state", "hangs or fails"),
        RAFT("a thread of Raft", "hangs"),
        SPACE("the disk", "is full"),
        FILES("a file", "is damaged"),
        NETWORK("the connection to the other members", "works in one direction only"),
        LINEAGE("the history of its data", "differs from the leader's");

        private final String subject;
        private final String fault;

        Part(String subject, String fault) {
            this.subject = subject;
            this.fault = fault;
        }

        /// Names the part for an operator.
        public String subject() {
            return subject;
        }

        /// Says what is wrong with the part when it is sick.
        public String symptom() {
            return subject + " " + fault;
        }
    }

    /// How much is free on the fullest disk of a member.
    enum DiskSpace {
        ENOUGH,
        /// Writes still fit, but not for long.
        LOW,
        FULL
    }

    /// @param sick the part for which this member counts as sick, until it has been well for a
    ///   while
    /// @param hung a part that hangs now, whatever the other members do
    /// @param aside whether this member is sick and a quorum of the others ranks above it: it then
    ///   neither serves clients nor leads, but still votes and replicates
    /// @param successors the voters that should lead instead of this member; empty unless it is
    ///   sick
    /// @param othersHaveRoom whether writes can go on without this member's disk
    record Verdict(
            Optional<Part> sick,
            Optional<Part> hung,
            boolean aside,
            Set<Long> successors,
            boolean othersHaveRoom) {
        /// Of a healthy member without peers.
        public static final Verdict ALONE =
                new Verdict(Optional.empty(), Optional.empty(), false, Set.of(), false);

        /// Of a member that has diverged from its leader. It stands aside whatever the others do.
        public static final Verdict DIVERGED =
                new Verdict(Optional.of(Part.LINEAGE), Optional.empty(), true, Set.of(), true);

        public Verdict {
            if (sick.isEmpty() && (aside || !successors.isEmpty())) {
                throw new IllegalArgumentException("only a sick member makes way for others");
            }
            successors = Set.copyOf(successors);
        }

        /// Whether this member may stand for election. One that has diverged may, because the
        /// leader that it has refused may be deposed.
        public boolean mayStand() {
            return !aside || isSick(Part.LINEAGE);
        }

        public boolean isSick(Part part) {
            return sick.equals(Optional.of(part));
        }

        /// Why this member has stepped aside, if it has.
        public Optional<String> whyAside() {
            return sick.filter(_ -> aside)
                    .map(part -> "this member has stepped aside: " + part.symptom());
        }
    }
}
