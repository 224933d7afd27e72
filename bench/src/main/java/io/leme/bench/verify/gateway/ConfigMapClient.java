package io.leme.bench.verify.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.bench.verify.RoundContext;
import io.leme.bench.verify.gateway.ConfigMapCall.Answer;
import io.leme.bench.verify.gateway.ConfigMapCall.Intent;
import io.leme.bench.verify.gateway.ConfigMapCall.Verb;
import io.leme.bench.verify.recording.Recording;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/// Reads and writes a few config maps. Each update and deletion requires the version that this
/// client has last seen.
final class ConfigMapClient {
    static final String NAMESPACE = "objects";
    static final String PATH = "/api/v1/namespaces/" + NAMESPACE + "/configmaps";
    static final List<String> COLORS = List.of("red", "blue");

    private static final int OBJECTS = 4;

    private final GatewayCaller caller;
    private final Recording recording;
    private final RandomGenerator random;
    private final Map<String, Long> versions = new HashMap<>();

    ConfigMapClient(GatewayCaller caller, Recording recording, RandomGenerator random) {
        this.caller = caller;
        this.recording = recording;
        this.random = random;
    }

    void step() throws InterruptedException {
        Intent intent = nextIntent();
        ApiAnswer answer = send(intent);
        Map<String, ConfigMapState> read =
                answer.succeeded() ? read(intent, answer.body()) : Map.of();
        var call =
                new ConfigMapCall(
                        caller.gateway(),
                        intent,
                        answer.invoked(),
                        answer.returned(),
                        classify(answer),
                        answer.succeeded() && intent.verb() != Verb.GET ? answer.version() : 0,
                        read);
        recording.add(call);
        remember(call);
    }

    private Intent nextIntent() {
        String object = "object-" + random.nextInt(OBJECTS);
        Verb drawn =
                switch (random.nextInt(9)) {
                    case 0 -> Verb.DELETE;
                    case 1, 2 -> Verb.GET;
                    case 3, 4 -> Verb.LIST;
                    default -> Verb.UPDATE;
                };
        long expected = versions.getOrDefault(object, 0L);
        if (drawn.reads()) {
            return new Intent(drawn, object, 0, "");
        }
        String value = recording.round().uniqueValue();
        return new Intent(expected == 0 ? Verb.CREATE : drawn, object, expected, value);
    }

    private ApiAnswer send(Intent intent) throws InterruptedException {
        String path = PATH + "/" + intent.name();
        String version = Long.toString(intent.expected());
        String update = random.nextBoolean() ? "PUT" : "PATCH";
        String precondition = "{'preconditions':{'resourceVersion':'" + version + "'}}";
        return switch (intent.verb()) {
            case CREATE -> caller.send("POST", PATH, body(intent, ""));
            case UPDATE -> caller.send(update, path, body(intent, version));
            case DELETE -> caller.send("DELETE", path, precondition);
            case GET -> caller.get(path);
            case LIST -> caller.get(PATH);
        };
    }

    private String body(Intent intent, String version) {
        return """
        {'metadata':{'name':'%s','resourceVersion':'%s','labels':{'color':'%s'}},
         'data':{'value':'%s'}}
        """
                .formatted(
                        intent.name(), version, RoundContext.any(COLORS, random), intent.value());
    }

    private static Map<String, ConfigMapState> read(Intent intent, JsonNode body) {
        return switch (intent.verb()) {
            case GET -> Map.of(intent.name(), ConfigMapState.of(body));
            case LIST -> ConfigMapState.itemsOf(body);
            case CREATE, UPDATE, DELETE -> Map.of();
        };
    }

    private static Answer classify(ApiAnswer answer) {
        return switch (answer.reason()) {
            case "Conflict" -> Answer.CONFLICT;
            case "AlreadyExists" -> Answer.ALREADY_EXISTS;
            case "NotFound" -> Answer.NOT_FOUND;
            case "Forbidden", "TooManyRequests", "ServiceUnavailable", "ServerTimeout" ->
                    Answer.REFUSED;
            default -> answer.succeeded() ? Answer.OK : Answer.UNKNOWN;
        };
    }

    private void remember(ConfigMapCall call) {
        Intent intent = call.intent();
        call.read().forEach((object, state) -> versions.put(object, state.version()));
        boolean succeeded = call.answer() == Answer.OK;
        if (call.answer() == Answer.NOT_FOUND || (succeeded && intent.verb() == Verb.DELETE)) {
            versions.remove(intent.name());
        } else if (succeeded && !intent.value().isEmpty()) {
            versions.put(intent.name(), call.version());
        }
    }
}
