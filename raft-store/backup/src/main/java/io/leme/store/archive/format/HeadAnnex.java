package io.leme.store.archive.format;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The fields of a [Head] that make it independent of the wall clock. It follows the other fields,
/// where earlier releases ignore it. Their heads have none.
///
/// @param baseAgesMillis for each base of the head, how long leaders have run since it was written,
///   by their monotonic clocks
/// @param clockRuns from the beginning of the timeline to the end of the head
/// @param others the [Pieces#fingerprint] of the head of each other timeline when this one began.
///   One whose head is still the same had ended by then.
public record HeadAnnex(
        List<Long> baseAgesMillis, List<ClockRun> clockRuns, Map<Timeline, Long> others) {
    public static final HeadAnnex NONE = new HeadAnnex(List.of(), List.of(), Map.of());

    /// In place of a fingerprint: the cluster had written that timeline, and did not find it again.
    public static final long VANISHED = -1;

    public HeadAnnex {
        baseAgesMillis = List.copyOf(baseAgesMillis);
        clockRuns = List.copyOf(clockRuns);
        others = Collections.unmodifiableMap(new TreeMap<>(others));
    }

    void writeTo(DataOutputStream out) throws IOException {
        if (equals(NONE)) {
            return;
        }
        out.writeBoolean(true);
        for (long age : baseAgesMillis) {
            out.writeLong(age);
        }
        out.writeInt(clockRuns.size());
        for (ClockRun run : clockRuns) {
            Head.write(out, run.firstIndex(), run.lastIndex(), run.fromMillis(), run.toMillis());
            out.writeBoolean(run.afterJump());
        }
        out.writeInt(others.size());
        for (Map.Entry<Timeline, Long> other : others.entrySet()) {
            Head.write(out, other.getKey().id(), other.getValue());
        }
    }

    static HeadAnnex read(int bases, DataInputStream in) throws IOException {
        if (in.read() <= 0) {
            return NONE;
        }
        List<Long> ages = new ArrayList<>();
        while (ages.size() < bases) {
            ages.add(in.readLong());
        }
        List<ClockRun> runs = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            runs.add(
                    new ClockRun(
                            in.readLong(),
                            in.readLong(),
                            in.readLong(),
                            in.readLong(),
                            in.readBoolean()));
        }
        Map<Timeline, Long> others = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            others.put(new Timeline(in.readLong()), in.readLong());
        }
        return new HeadAnnex(ages, runs, others);
    }
}
