package io.leme.bench.overload;

import static io.leme.testbed.http.OutgoingRequest.PROTOBUF;
import static io.leme.testbed.http.OutgoingRequest.TABLE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.testbed.body.BenchNamespace;
import io.leme.testbed.body.DeploymentPods;
import io.leme.testbed.body.LargeBodies;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.OutgoingRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Creates the objects that a scenario needs on one server, and the requests of its rounds.
final class ScenarioRounds {
    private static final OutgoingRequest ALL_PODS = OutgoingRequest.get("/api/v1/pods");
    private static final String DRY_RUN = "?dryRun=All";
    private static final String JSON = "application/json";
    private static final String YAML = "application/yaml";
    private static final String METADATA =
            JSON + ";as=PartialObjectMetadataList;v=v1;g=meta.k8s.io";

    /// Their list has about 6.7 MB.
    private static final int UNREAD_PODS = 2200;

    private static final int PODS_PER_BATCH = 500;
    private static final int CREATES_IN_FLIGHT = 32;
    private static final int SECRET_BYTES = 900_000;
    private static final int UPDATED_OBJECT_BYTES = 400_000;
    private static final int PATCHED_ELEMENTS = 10_000;

    private final OverloadedServer target;
    private final BenchNamespace user;
    private final Amounts amounts;
    private final Outcomes podCreates = new Outcomes();
    private Optional<CustomKinds> updatedKinds = Optional.empty();

    /// Sizes of the loads.
    ///
    /// @param keys of the range
    /// @param kinds whose objects are updated
    /// @param updates of each kind in a round
    /// @param lists at once
    /// @param creates of large secrets at once
    /// @param puts of large values at once
    /// @param stall how long stalled clients stay
    record Amounts(
            int pods,
            int keys,
            int kinds,
            int updates,
            int lists,
            int creates,
            int puts,
            Duration stall) {
        static Amounts full(int pods, int keys) {
            return new Amounts(pods, keys, 48, 8, 20, 300, 500, Duration.ofSeconds(2));
        }
    }

    /// Sends the requests of one round, and returns when all have ended.
    interface Round {
        void run(HttpProtocol protocol, Outcomes outcomes) throws IOException, InterruptedException;
    }

    ScenarioRounds(OverloadedServer target, Amounts amounts) {
        this.target = target;
        this.user = target.heavy();
        this.amounts = amounts;
    }

    /// The number of pods that the server has accepted.
    int pods() {
        return podCreates.count("201");
    }

    Round prepare(OverloadScenario scenario) throws IOException, InterruptedException {
        if (updatedKinds.isPresent()) {
            // Their objects would take the room of pods.
            updatedKinds.get().deleteObjects();
            updatedKinds = Optional.empty();
        }
        return switch (scenario) {
            case HUGE_POD ->
                    atOnce(5, post("pods" + DRY_RUN, LargeBodies.podWithContainers(100_000)));
            case BAD_LABELS ->
                    atOnce(1, post("configmaps", LargeBodies.configMapWithBadLabels(100_000)));
            case MERGE_PATCH -> mergePatch();
            case LARGE_CREATES -> largeCreates();
            case STALLED_WRITERS -> stalledWriters(250);
            case LARGE_PUTS -> new StoreRounds(target.server()).largePuts(amounts.puts);
            case JSON_RANGE -> new StoreRounds(target.server()).jsonRange(amounts.keys);
            case HISTORY -> history();
            case STALLED_READERS -> stalledReaders(200);
            case LIST_JSON -> lists(1, JSON);
            case LIST_PROTOBUF -> lists(1, PROTOBUF);
            case LIST_TABLE -> lists(1, TABLE);
            case LIST_METADATA -> lists(1, METADATA);
            case LIST_YAML -> lists(1, YAML);
            case KUBECTL -> lists(3, TABLE);
            case LISTS_JSON -> lists(amounts.lists, JSON);
            case LISTS_PROTOBUF -> lists(amounts.lists, PROTOBUF);
            case LISTS_TABLE -> lists(amounts.lists, TABLE);
            case LISTS_METADATA -> lists(amounts.lists, METADATA);
            case LISTS_YAML -> lists(amounts.lists, YAML);
        };
    }

    private OutgoingRequest post(String resource, String json) {
        return OutgoingRequest.post(user.path(resource), json);
    }

    private Round atOnce(int count, OutgoingRequest request) {
        return (protocol, outcomes) -> {
            try (ApiCaller caller = target.connect(protocol, count)) {
                outcomes.send(caller, count, _ -> request);
            }
        };
    }

    private Round mergePatch() throws IOException, InterruptedException {
        String old = LargeBodies.podTemplateWithVariables(PATCHED_ELEMENTS, "old");
        user.caller().call(post("podtemplates", old), 201);
        byte[] patch =
                LargeBodies.podTemplateWithVariables(PATCHED_ELEMENTS, "new").getBytes(UTF_8);
        String path = user.path("podtemplates/patched" + DRY_RUN);
        return atOnce(1, OutgoingRequest.strategicPatch(path, patch).accepting(JSON));
    }

    /// Deletes the secrets after each round, because a full cache would refuse the next at once.
    private Round largeCreates() {
        Round creates = atOnce(amounts.creates, post("secrets", LargeBodies.secret(SECRET_BYTES)));
        return (protocol, outcomes) -> {
            creates.run(protocol, outcomes);
            var list = OutgoingRequest.get(user.path("secrets")).accepting(METADATA);
            for (JsonNode secret : user.caller().call(list, 200).json().path("items")) {
                String path = user.path("secrets/" + secret.at("/metadata/name").asText());
                user.caller()
                        .awaitStatus(OutgoingRequest.delete(path), ApiCaller.PATIENCE, 200, 429);
            }
        };
    }

    /// Small and large bodies alternate, because small ones compete with the ordinary user's.
    private Round stalledWriters(int count) {
        List<OutgoingRequest> halves =
                Stream.of(1000, 100_000, SECRET_BYTES)
                        .map(bytes -> post("secrets", LargeBodies.secret(bytes)).stoppingHalfway())
                        .toList();
        return (protocol, outcomes) -> {
            try (ApiCaller caller = target.connect(protocol, count)) {
                outcomes.sendAndLeave(caller, amounts.stall, i -> halves.get(i % halves.size()));
            }
        };
    }

    private Round stalledReaders(int count) throws IOException, InterruptedException {
        createPods(Math.min(UNREAD_PODS, amounts.pods));
        return (protocol, outcomes) -> {
            try (ApiCaller caller = target.connect(protocol, count)) {
                caller.stopReading();
                outcomes.sendAndLeave(caller, amounts.stall, _ -> ALL_PODS);
            }
        };
    }

    private Round history() throws IOException, InterruptedException {
        CustomKinds kinds = CustomKinds.create(target, amounts.kinds, UPDATED_OBJECT_BYTES);
        updatedKinds = Optional.of(kinds);
        return (protocol, outcomes) -> kinds.update(amounts.updates, protocol, outcomes);
    }

    private Round lists(int count, String mediaType) throws IOException, InterruptedException {
        createPods(amounts.pods);
        return atOnce(count, ALL_PODS.accepting(mediaType));
    }

    /// Creates pods until there are `total`, or the server refuses one because its cache is full.
    private void createPods(int total) throws IOException, InterruptedException {
        DeploymentPods web = DeploymentPods.web(user);
        try (ApiCaller caller = target.connect(HttpProtocol.HTTP_2, CREATES_IN_FLIGHT)) {
            while (pods() < total && podCreates.count("429") == 0) {
                long first = pods();
                podCreates.send(
                        caller,
                        Math.min(PODS_PER_BATCH, total - pods()),
                        i -> web.createInJson(first + i));
                podCreates.require("201", "429");
            }
        }
    }
}
