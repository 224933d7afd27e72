package io.leme.store.archive.format;

import io.leme.store.consensus.LogPosition;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The manifest of a timeline, by which a missing base or last segment is noticed. The leader
/// replaces it every few seconds, also while nothing changes. The timeline may hold later pieces.
///
/// @param end the last entry that was archived
/// @param completeMillis every write that was answered before this time, by the cluster's clock, is
///   at or before `end`. Later writes may be missing.
/// @param bases those that are kept, oldest first. Older pieces are about to be deleted.
/// @param gaps those after the first base, oldest first
public record Head(
        HeadName name,
        long clusterId,
        LogPosition end,
        long completeMillis,
        List<BaseName> bases,
        List<Gap> gaps,
        HeadAnnex annex) {
    public Head {
        bases = List.copyOf(bases);
        gaps = List.copyOf(gaps);
    }

    /// Without an annex.
    public Head(
            HeadName name,
            long clusterId,
            LogPosition end,
            long completeMillis,
            List<BaseName> bases,
            List<Gap> gaps) {
        this(name, clusterId, end, completeMillis, bases, gaps, HeadAnnex.NONE);
    }

    /// At least one. Without an annex, the clock counts as steady.
    public List<ClockRun> clockRuns() {
        if (!annex.equals(HeadAnnex.NONE)) {
            return annex.clockRuns();
        }
        BaseName first = bases.getFirst();
        ClockRun start = ClockRun.at(first.index(), first.timeMillis());
        return List.of(start.extendedTo(end.index(), completeMillis));
    }

    /// The age of one of the bases. Without an annex, it is computed from the writer's wall clock.
    public long ageMillis(int place) {
        return annex.equals(HeadAnnex.NONE)
                ? Math.max(0, completeMillis - bases.get(place).timeMillis())
                : annex.baseAgesMillis().get(place);
    }

    /// Log entries that were deleted before they were archived. A base at `last` follows. The
    /// moments after `fromMillis` and before `toMillis` can't be restored.
    public record Gap(long first, long last, long fromMillis, long toMillis) {}

    void writeTo(DataOutputStream out) throws IOException {
        write(out, clusterId, end.term(), end.index(), completeMillis);
        out.writeInt(bases.size());
        for (BaseName base : bases) {
            write(out, base.index(), base.revision(), base.timeMillis());
        }
        out.writeInt(gaps.size());
        for (Gap gap : gaps) {
            write(out, gap.first, gap.last, gap.fromMillis, gap.toMillis);
        }
        annex.writeTo(out);
    }

    static void write(DataOutputStream out, long... numbers) throws IOException {
        for (long number : numbers) {
            out.writeLong(number);
        }
    }

    static Head read(HeadName name, DataInputStream in) throws IOException {
        long clusterId = in.readLong();
        var end = new LogPosition(in.readLong(), in.readLong());
        long completeMillis = in.readLong();
        List<BaseName> bases = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            bases.add(new BaseName(name.timeline(), in.readLong(), in.readLong(), in.readLong()));
        }
        List<Gap> gaps = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            gaps.add(new Gap(in.readLong(), in.readLong(), in.readLong(), in.readLong()));
        }
        return new Head(
                name,
                clusterId,
                end,
                completeMillis,
                bases,
                gaps,
                HeadAnnex.read(bases.size(), in));
    }
}
