package io.leme.bench.verify.store;

import io.leme.bench.verify.store.PromoteRun.Stage;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What has happened in the switches of a round or of a campaign.
public final class SwitchCounts {
    final Map<Stage, Integer> kills = new EnumMap<>(Stage.class);
    final Map<Stage, Integer> faults = new EnumMap<>(Stage.class);
    int switches;
    int aborts;
    int lateAborts;
    int failedCommands;
    private int withoutFault;
    private int failedWrites;
    private long longestWriteNanos;

    void addWithoutFault(List<KvCall> writes) {
        withoutFault++;
        for (KvCall write : writes) {
            longestWriteNanos = Math.max(longestWriteNanos, write.returned() - write.invoked());
            if (!write.outcome().isAnswered() && !write.outcome().failedWith("lease not found")) {
                failedWrites++;
            }
        }
    }

    void add(SwitchCounts other) {
        other.kills.forEach((stage, count) -> kills.merge(stage, count, Integer::sum));
        other.faults.forEach((stage, count) -> faults.merge(stage, count, Integer::sum));
        switches += other.switches;
        aborts += other.aborts;
        lateAborts += other.lateAborts;
        failedCommands += other.failedCommands;
        withoutFault += other.withoutFault;
        failedWrites += other.failedWrites;
        longestWriteNanos = Math.max(longestWriteNanos, other.longestWriteNanos);
    }

    @Override
    public String toString() {
        return """
        %d switches, %d aborts, %d aborts too late, %d failed commands
          command killed at: %s
          faults begun at: %s
          %d switches without a fault: longest write %d ms, %d writes failed\
        """
                .formatted(
                        switches,
                        aborts,
                        lateAborts,
                        failedCommands,
                        text(kills),
                        text(faults),
                        withoutFault,
                        longestWriteNanos / 1_000_000,
                        failedWrites);
    }

    private static String text(Map<Stage, Integer> counts) {
        return Stream.of(Stage.values())
                .map(stage ->
                        stage.name().toLowerCase(Locale.ROOT) + " " + counts.getOrDefault(stage, 0))
                .collect(Collectors.joining(", "));
    }
}
