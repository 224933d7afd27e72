package io.leme.bench.overload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.leme.testbed.body.LargeBodies;
import io.leme.testbed.body.RequestBodies;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.OutgoingRequest;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Creates the objects that a scenario needs on one server, and the requests of its rounds.
final class ScenarioRounds {
    private static final String ALL_PODS = "/api/v1/pods";
    private static final String DRY_RUN = "?dryRun=All";
    private static final String JSON = "application/json";
    private static final String YAML = "application/yaml";
    private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
    private static final String TABLE = JSON + ";as=Table;v=v1;g=meta.k8s.io";
    private static final String METADATA =
            JSON + ";as=PartialObjectMetadataList;v=v1;g=meta.k8s.io";

    /// Their list has about 6.7 MB.
    private static final int UNREAD_PODS = 2200;

    private static final int PODS_PER_BATCH = 500;
    private static final int CREATES_IN_FLIGHT = 32;
    private static final int SECRET_BYTES = 900_000;
    private static final int UPDATED_OBJECT_BYTES = 400_000;
    private static final int PATCHED_ELEMENTS = 10_000;

    private final LocalApiServer server;
    private final ApiUser user;
    private final OverloadPlan.Amounts amounts;
    private final String secrets;
    private final Outcomes podCreates = new Outcomes();
    private Optional<CustomKinds> updatedKinds = Optional.empty();

    ScenarioRounds(LocalApiServer server, ApiUser user, OverloadPlan.Amounts amounts) {
        this.server = server;
        this.user = user;
        this.amounts = amounts;
        this.secrets = user.namespace().path() + "/secrets";
    }

    /// The number of pods that the server has accepted.
    int pods() {
        return podCreates.count("201");
    }

    LoadRound prepare(OverloadScenario scenario) throws IOException, InterruptedException {
        if (updatedKinds.isPresent()) {
            // Their objects would take the room of pods.
            updatedKinds.get().deleteObjects();
            updatedKinds = Optional.empty();
        }
        return switch (scenario) {
            case HUGE_POD ->
                    atOnce(
                            5,
                            OutgoingRequest.post(
                                    user.namespace().pods() + DRY_RUN,
                                    LargeBodies.podWithContainers(100_000)));
            case BAD_LABELS ->
                    atOnce(
                            1,
                            OutgoingRequest.post(
                                    user.namespace().configMaps(),
                                    LargeBodies.configMapWithBadLabels(100_000)));
            case MERGE_PATCH -> mergePatch();
            case LARGE_CREATES -> largeCreates(amounts.creates());
            case STALLED_WRITERS -> stalledWriters(250);
            case LARGE_PUTS -> new StoreRounds(server).largePuts(amounts.puts());
            case JSON_RANGE -> new StoreRounds(server).jsonRange(amounts.keys());
            case HISTORY -> history();
            case STALLED_READERS -> stalledReaders(200);
            case LIST_JSON -> lists(1, JSON);
            case LIST_PROTOBUF -> lists(1, PROTOBUF);
            case LIST_TABLE -> lists(1, TABLE);
            case LIST_METADATA -> lists(1, METADATA);
            case LIST_YAML -> lists(1, YAML);
            case KUBECTL -> lists(3, TABLE);
            case LISTS_JSON -> lists(amounts.lists(), JSON);
            case LISTS_PROTOBUF -> lists(amounts.lists(), PROTOBUF);
            case LISTS_TABLE -> lists(amounts.lists(), TABLE);
            case LISTS_METADATA -> lists(amounts.lists(), METADATA);
            case LISTS_YAML -> lists(amounts.lists(), YAML);
        };
    }

    private LoadRound atOnce(int count, OutgoingRequest request) {
        return (protocol, outcomes) -> {
            try (HttpConnections connections = user.connect(protocol, count)) {
                RequestBatch.start(connections, count, _ -> request, outcomes).await();
            }
        };
    }

    private LoadRound mergePatch() throws IOException, InterruptedException {
        String templates = user.namespace().path() + "/podtemplates";
        user.call(
                OutgoingRequest.post(
                        templates, LargeBodies.podTemplateWithVariables(PATCHED_ELEMENTS, "old")));
        return atOnce(
                1,
                OutgoingRequest.patch(
                        templates + "/patched" + DRY_RUN,
                        "application/strategic-merge-patch+json",
                        LargeBodies.podTemplateWithVariables(PATCHED_ELEMENTS, "new")));
    }

    /// Deletes the secrets after each round, because a full cache would refuse the next at once.
    private LoadRound largeCreates(int count) {
        LoadRound creates =
                atOnce(count, OutgoingRequest.post(secrets, LargeBodies.secret(SECRET_BYTES)));
        return (protocol, outcomes) -> {
            creates.run(protocol, outcomes);
            String list = user.call(OutgoingRequest.get(secrets).accepting(METADATA));
            for (JsonNode secret : new ObjectMapper().readTree(list).path("items")) {
                user.repeatWhile(
                        429,
                        OutgoingRequest.delete(
                                secrets + "/" + secret.at("/metadata/name").asText()));
            }
        };
    }

    /// Small and large bodies alternate, because small ones compete with the ordinary user's.
    private LoadRound stalledWriters(int count) {
        List<OutgoingRequest> halves =
                Stream.of(1000, 100_000, SECRET_BYTES)
                        .map(bytes ->
                                OutgoingRequest.post(secrets, LargeBodies.secret(bytes))
                                        .stoppingHalfway())
                        .toList();
        return (protocol, outcomes) -> {
            try (HttpConnections connections = user.connect(protocol, count)) {
                RequestBatch.start(
                                connections,
                                count,
                                number -> halves.get(number % halves.size()),
                                outcomes)
                        .leaveAfter(amounts.stall());
            }
        };
    }

    private LoadRound stalledReaders(int count) throws IOException, InterruptedException {
        createPods(Math.min(UNREAD_PODS, amounts.pods()));
        return (protocol, outcomes) -> {
            try (HttpConnections connections = user.connect(protocol, count)) {
                connections.stopReading();
                RequestBatch.start(connections, count, _ -> OutgoingRequest.get(ALL_PODS), outcomes)
                        .leaveAfter(amounts.stall());
            }
        };
    }

    private LoadRound history() throws IOException, InterruptedException {
        CustomKinds kinds = CustomKinds.create(user, amounts.kinds(), UPDATED_OBJECT_BYTES);
        updatedKinds = Optional.of(kinds);
        return (protocol, outcomes) -> kinds.update(amounts.updates(), protocol, outcomes);
    }

    private LoadRound lists(int count, String mediaType) throws IOException, InterruptedException {
        createPods(amounts.pods());
        return atOnce(count, OutgoingRequest.get(ALL_PODS).accepting(mediaType));
    }

    /// Creates pods until there are `total`, or the server refuses one because its cache is full.
    private void createPods(int total) throws IOException, InterruptedException {
        try (HttpConnections connections = user.connect(HttpProtocol.HTTP_2, CREATES_IN_FLIGHT)) {
            while (pods() < total && podCreates.count("429") == 0) {
                long first = pods();
                RequestBatch.start(
                                connections,
                                Math.min(PODS_PER_BATCH, total - pods()),
                                number -> createPod(first + number),
                                podCreates)
                        .await();
                podCreates.require("201", "429");
            }
        }
    }

    private OutgoingRequest createPod(long number) {
        return OutgoingRequest.of(
                HttpMethod.POST, user.namespace().pods(), RequestBodies.pod(number, 0));
    }
}
