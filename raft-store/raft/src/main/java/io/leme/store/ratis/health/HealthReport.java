package io.leme.store.ratis.health;

import io.leme.store.consensus.PeerCalls;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.LongStream;

/// What a member tells the others of its health. Later releases may add flags and append fields.
///
/// @param syncNanos how long its syncs take at present
/// @param unreached the members that don't answer its calls
record HealthReport(
        long member, Set<Flag> flags, long syncNanos, long appliedIndex, Set<Long> unreached) {
    /// Makes a member an outlier beside an earlier release only if its syncs take over a second.
    private static final Duration ASSUMED_SYNC = Duration.ofMillis(250);

    enum Flag {
        /// It is not sick, and nothing in it seems to hang.
        HEALTHY(1),
        LEADS(2),
        HAS_ROOM(4),
        /// It needs recent sync times of the others, because its own seem slow.
        COMPARES_SYNCS(8),
        KNOWS_LEADER(16),
        /// It does not withhold its vote.
        VOTES(32),
        /// It is not healthy, but it still commits and applies entries.
        IMPAIRED(64),
        /// It has a damaged file, and will stop for a repair when the others can do without it.
        DAMAGED(128);

        private final int bit;

        Flag(int bit) {
            this.bit = bit;
        }
    }

    HealthReport {
        flags = Set.copyOf(flags);
        unreached = Set.copyOf(unreached);
    }

    /// The report of a member that others must not rely on, because it has not checked its health
    /// yet or has diverged.
    static HealthReport unfit(long member) {
        return new HealthReport(member, Set.of(Flag.HAS_ROOM), 0, -1, Set.of());
    }

    /// Stands for a member that answers, but whose release has no reports.
    static HealthReport assumed(long member) {
        return new HealthReport(
                member,
                Set.of(Flag.HEALTHY, Flag.HAS_ROOM, Flag.KNOWS_LEADER, Flag.VOTES),
                ASSUMED_SYNC.toNanos(),
                -1,
                Set.of());
    }

    boolean has(Flag flag) {
        return flags.contains(flag);
    }

    /// Whether the member can lead, and be part of a healthy quorum.
    boolean isFit() {
        return has(Flag.HEALTHY) && has(Flag.VOTES);
    }

    /// Whether the member votes, commits and applies, even if it is sick.
    boolean works() {
        return (has(Flag.HEALTHY) || has(Flag.IMPAIRED)) && has(Flag.VOTES);
    }

    /// Whether calls between the two members work in both directions.
    boolean isLinkedTo(HealthReport other) {
        return !unreached.contains(other.member) && !other.unreached.contains(member);
    }

    byte[] encode() {
        long bits = flags.stream().mapToLong(flag -> flag.bit).sum();
        LongStream head = LongStream.of(member, bits, syncNanos, appliedIndex, unreached.size());
        LongStream ids = unreached.stream().mapToLong(Long::longValue).sorted();
        return PeerCalls.payload(LongStream.concat(head, ids).toArray());
    }

    /// @throws java.nio.BufferUnderflowException if it is cut
    static HealthReport decode(byte[] payload) {
        ByteBuffer input = ByteBuffer.wrap(payload);
        long member = input.getLong();
        long bits = input.getLong();
        long syncNanos = input.getLong();
        long appliedIndex = input.getLong();
        Set<Long> unreached = new HashSet<>();
        for (long left = input.getLong(); left > 0; left--) {
            unreached.add(input.getLong());
        }
        Set<Flag> flags = EnumSet.allOf(Flag.class);
        flags.removeIf(flag -> (bits & flag.bit) == 0);
        return new HealthReport(member, flags, syncNanos, appliedIndex, unreached);
    }
}
