package io.leme.bench.stages;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;

/// The results of one run, and their file.
public record StageResults(String machine, Map<PathStage, StageCost> costs) {
    private static final int MAX_FILE_BYTES = 1 << 20;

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
            root =
                    new ObjectMapper()
                            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                            .readTree(Files.readAllBytes(file));
        } catch (JsonProcessingException malformed) {
            throw new IllegalArgumentException("it is not one JSON document", malformed);
        }
        Map<PathStage, StageCost> costs = new EnumMap<>(PathStage.class);
        for (PathStage stage : PathStage.values()) {
            JsonNode cost = root.path("stages").path(stage.toString());
            if (!cost.isMissingNode()) {
                costs.put(
                        stage,
                        new StageCost(
                                number(cost.path("micros")),
                                number(cost.path("errorMicros")),
                                number(cost.path("allocatedBytes"))));
            }
        }
        if (costs.isEmpty()) {
            throw new IllegalArgumentException("it has no known stage");
        }
        return new StageResults(root.path("machine").asText("an unknown machine"), costs);
    }

    private static double number(JsonNode field) {
        return field.isNumber() ? field.doubleValue() : Double.NaN;
    }

    public String json() {
        ObjectNode root = JsonNodeFactory.instance.objectNode().put("machine", machine);
        ObjectNode stages = root.putObject("stages");
        costs.forEach((stage, cost) ->
                stages.putObject(stage.toString())
                        .put("micros", cost.micros())
                        .put("errorMicros", cost.errorMicros())
                        .put("allocatedBytes", cost.allocatedBytes()));
        return root.toPrettyString() + "\n";
    }
}
