package io.leme.gateway.history.store;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the members of a store say about themselves. Its JSON is served at [StatusHandler#PATH] and
/// printed by `leme status`, so components may be added but not renamed.
///
/// @param members by name; empty if no endpoint has listed them
/// @param hasLeader whether a member that answers knows a leader of the latest term
/// @param follow null unless the store follows another one
/// @param errors of endpoints, where no member's error tells the same
public record StoreHealth(
        String name,
        List<MemberHealth> members,
        boolean hasLeader,
        long revision,
        List<RaisedAlarm> alarms,
        @Nullable SourceLag follow,
        List<String> errors) {
    /// The leader writes a head every 5 seconds, and followers read it every 10.
    private static final long MAX_HEAD_LAG_SECONDS = 30;

    public StoreHealth {
        members = List.copyOf(members);
        alarms = List.copyOf(alarms);
        errors = List.copyOf(errors);
    }

    public enum RaftRole {
        LEADER,
        FOLLOWER,
        LEARNER;

        @JsonValue
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// @param id in hexadecimal
    /// @param name the ID until the member has started once
    /// @param status null if it does not answer
    /// @param error why it does not answer, or is sick; else empty
    public record MemberHealth(
            String id,
            String name,
            RaftRole role,
            String url,
            @Nullable MemberFigures status,
            String error) {
        public boolean votes() {
            return role != RaftRole.LEARNER;
        }
    }

    /// @param lagEntries how many fewer it has applied than the most advanced member
    /// @param disk null if its metrics could not be read, as are the following
    /// @param brokenLinks between any two members, as far as this one knows
    public record MemberFigures(
            boolean hasLeader,
            long lagEntries,
            long sizeBytes,
            @Nullable DiskFigures disk,
            @Nullable ArchiveFigures archive,
            @Nullable Expiry certificate,
            @Nullable String release,
            @Nullable List<BrokenLink> brokenLinks) {}

    /// A member that can't reach another one. Both are given by their IDs.
    public record BrokenLink(String from, String to) {}

    /// @param limitBytes the size that the quota and the free space allow; 0 if unknown
    /// @param syncSeconds the mean time of a sync of the log since the member's start
    /// @param lowOnSpace whether its file system is nearly full, whatever fills it
    public record DiskFigures(long limitBytes, double syncSeconds, boolean lowOnSpace) {}

    /// @param completeEpochSeconds the last moment that can be restored; 0 for none
    public record ArchiveFigures(
            long completeEpochSeconds, double lagSeconds, boolean restorable) {}

    public record Expiry(String file, long epochSeconds) {}

    /// @param kind `NOSPACE` or `CORRUPT`
    /// @param member its ID
    public record RaisedAlarm(String kind, String member) {}

    /// @param problem empty while the store makes progress
    public record SourceLag(List<String> source, double lagSeconds, String problem) {}

    public long voters() {
        return members.stream().filter(MemberHealth::votes).count();
    }

    public long quorum() {
        return voters() / 2 + 1;
    }

    /// Whether any member reports broken links between members. etcd and Leme 0.5 report none.
    @JsonProperty
    public boolean linksChecked() {
        return figures().anyMatch(each -> each.brokenLinks() != null);
    }

    public Stream<MemberFigures> figures() {
        return members.stream().flatMap(each -> Stream.ofNullable(each.status()));
    }

    public Stream<ArchiveFigures> archives() {
        return figures().flatMap(each -> Stream.ofNullable(each.archive()));
    }

    /// Whether a follower does not see what another member has archived, so that it would write
    /// elsewhere if it led.
    public boolean missesArchive(MemberHealth member) {
        MemberFigures status = member.status();
        if (member.role() == RaftRole.LEADER || status == null || status.disk() == null) {
            return false;
        }
        long seen = status.archive() == null ? 0 : status.archive().completeEpochSeconds();
        return archives()
                .anyMatch(each -> each.completeEpochSeconds() > seen + MAX_HEAD_LAG_SECONDS);
    }

    /// Whether any member reports that `from` can't reach `to`.
    public boolean isBroken(MemberHealth from, MemberHealth to) {
        var link = new BrokenLink(from.id(), to.id());
        return figures()
                .anyMatch(each -> each.brokenLinks() != null && each.brokenLinks().contains(link));
    }

    /// How many more voters may fail. A voter counts only if it answers, has a leader, is not sick,
    /// and reaches all others that count. Reaching a quorum is not enough, because its log may be
    /// too short to win an election.
    @JsonProperty
    public long survives() {
        List<MemberHealth> sound =
                members.stream()
                        .filter(each -> each.votes() && each.error().isEmpty())
                        .filter(each -> each.status() != null && each.status().hasLeader())
                        .toList();
        List<MemberHealth> linked = new ArrayList<>();
        sound.stream()
                .sorted(Comparator.comparingLong(each -> countParted(each, sound)))
                .forEachOrdered(each -> {
                    if (countParted(each, linked) == 0) {
                        linked.add(each);
                    }
                });
        return Math.max(0, linked.size() - quorum());
    }

    private long countParted(MemberHealth member, List<MemberHealth> others) {
        return others.stream()
                .filter(each -> isBroken(member, each) || isBroken(each, member))
                .count();
    }
}
