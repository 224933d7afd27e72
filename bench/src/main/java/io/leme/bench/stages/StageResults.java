package io.leme.bench.stages;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.testbed.report.Spread;
import io.leme.testbed.report.TextTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The results of one run, their file and their tables.
public record StageResults(String machine, Map<PathStage, StageCost> costs) {
    private static final int MAX_FILE_BYTES = 1 << 20;
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    /// The time and the allocation of one operation of a stage.
    ///
    /// @param errorMicros half the width of the time's 99.9% confidence interval
    /// @param allocatedBytes null if the stage runs in other processes
    public record StageCost(double micros, double errorMicros, @Nullable Double allocatedBytes) {
        public StageCost {
            double bytes = allocatedBytes == null ? 0 : allocatedBytes;
            if (!(micros > 0 && errorMicros >= 0 && bytes >= 0)
                    || Double.isInfinite(micros + errorMicros + bytes)) {
                throw new IllegalArgumentException(
                        "a time or an allocation is missing or out of range");
            }
        }

        private String time() {
            return Spread.format(micros) + " +- " + Spread.format(errorMicros);
        }

        private String bytes() {
            return allocatedBytes == null
                    ? "-"
                    : String.format(Locale.ROOT, "%,.0f", allocatedBytes);
        }
    }

    public StageResults {
        costs = Collections.unmodifiableMap(new TreeMap<>(costs));
    }

    /// Reads what [#json] has written, and skips the stages that only other releases have.
    ///
    /// @throws IllegalArgumentException if the file has another content
    public static StageResults read(Path file) throws IOException {
        if (Files.size(file) > MAX_FILE_BYTES) {
            throw new IllegalArgumentException("it is larger than 1 MiB");
        }
        JsonNode root;
        try {
            root = JSON.readTree(Files.readAllBytes(file));
        } catch (JsonProcessingException malformed) {
            throw new IllegalArgumentException("it is not one JSON document", malformed);
        }
        Map<PathStage, StageCost> costs = new EnumMap<>(PathStage.class);
        for (PathStage stage : PathStage.values()) {
            JsonNode cost = root.path("stages").path(stage.toString());
            if (!cost.isMissingNode()) {
                double micros = number(cost, "micros");
                double error = number(cost, "errorMicros");
                Double bytes = stage.isPartOfKeyPut() ? null : number(cost, "allocatedBytes");
                costs.put(stage, new StageCost(micros, error, bytes));
            }
        }
        if (costs.isEmpty()) {
            throw new IllegalArgumentException("it has no known stage");
        }
        return new StageResults(root.path("machine").asText("an unknown machine"), costs);
    }

    private static double number(JsonNode cost, String field) {
        return cost.path(field).isNumber() ? cost.path(field).doubleValue() : Double.NaN;
    }

    public String json() {
        ObjectNode root = JSON.createObjectNode().put("machine", machine);
        ObjectNode stages = root.putObject("stages");
        costs.forEach((stage, cost) -> stages.set(stage.toString(), JSON.valueToTree(cost)));
        return root.toPrettyString() + "\n";
    }

    public String table() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("stage", "for a write of 3 KB", "time, us", "allocated, B"));
        costs.forEach((stage, cost) ->
                rows.add(
                        List.of(stage.toString(), stage.description(), cost.time(), cost.bytes())));
        return "%s%n%s%s".formatted(machine, TextTable.layOut(rows), keyPut());
    }

    private String keyPut() {
        List<PathStage> parts =
                Stream.of(PathStage.values()).filter(PathStage::isPartOfKeyPut).toList();
        if (!costs.keySet().containsAll(parts)) {
            return "";
        }
        double micros = parts.stream().map(costs::get).mapToDouble(StageCost::micros).sum();
        return "The stages %s cover a key's put, in %s us of processor time.%n"
                .formatted(parts, Spread.format(micros));
    }

    /// A table of each stage's time and allocation in `baseline`, and of their change.
    public String changesSince(StageResults baseline) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("stage", "baseline, us", "change", "baseline, B", "change"));
        costs.forEach((stage, now) -> rows.add(changes(stage, baseline.costs.get(stage), now)));
        return "%nbaseline: %s%n%s".formatted(baseline.machine, TextTable.layOut(rows));
    }

    private static List<String> changes(PathStage stage, @Nullable StageCost old, StageCost now) {
        if (old == null) {
            return List.of(stage.toString(), "-", "-", "-", "-");
        }
        boolean overlap = Math.abs(now.micros - old.micros) <= now.errorMicros + old.errorMicros;
        long percent = Math.round(100 * (now.micros / old.micros - 1));
        String time =
                String.format(Locale.ROOT, "%+d%%%s", percent, overlap ? " (within error)" : "");
        String allocation =
                now.allocatedBytes == null || old.allocatedBytes == null
                        ? "-"
                        : String.format(
                                Locale.ROOT,
                                "%+,d B",
                                Math.round(now.allocatedBytes - old.allocatedBytes));
        return List.of(stage.toString(), old.time(), time, old.bytes(), allocation);
    }
}
