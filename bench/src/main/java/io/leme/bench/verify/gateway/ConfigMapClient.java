package io.leme.bench.verify.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.bench.verify.gateway.ConfigMapCall.Answer;
import io.leme.bench.verify.gateway.ConfigMapCall.Intent;
import io.leme.bench.verify.gateway.ConfigMapCall.Verb;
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

    /// Each is as likely as it is frequent here.
    private static final List<Verb> VERBS =
            List.of(
                    Verb.UPDATE,
                    Verb.UPDATE,
                    Verb.UPDATE,
                    Verb.UPDATE,
                    Verb.GET,
                    Verb.GET,
                    Verb.LIST,
                    Verb.LIST,
                    Verb.DELETE);

    private final String name;
    private final GatewayCaller caller;
    private final GatewayRecording recording;
    private final RandomGenerator random;
    private final Map<String, Long> versions = new HashMap<>();
    private int writes;

    ConfigMapClient(
            String name, GatewayCaller caller, GatewayRecording recording, RandomGenerator random) {
        this.name = name;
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
                        intent,
                        answer.invoked(),
                        answer.returned(),
                        classify(answer),
                        answer.succeeded() && intent.verb() != Verb.GET ? answer.version() : 0,
                        read);
        recording.add(caller.gateway(), call);
        remember(call);
    }

    private Intent nextIntent() {
        String object = "object-" + random.nextInt(OBJECTS);
        Verb drawn = VERBS.get(random.nextInt(VERBS.size()));
        long expected = versions.getOrDefault(object, 0L);
        return switch (drawn) {
            case GET, LIST -> new Intent(drawn, object, 0, "");
            case CREATE, UPDATE, DELETE ->
                    new Intent(
                            expected == 0 ? Verb.CREATE : drawn,
                            object,
                            expected,
                            name + "-" + ++writes);
        };
    }

    private ApiAnswer send(Intent intent) throws InterruptedException {
        String path = PATH + "/" + intent.name();
        return switch (intent.verb()) {
            case CREATE -> caller.send("POST", PATH, body(intent, ""));
            case UPDATE ->
                    random.nextBoolean()
                            ? caller.send(
                                    "PUT", path, body(intent, Long.toString(intent.expected())))
                            : caller.send(
                                    "PATCH", path, body(intent, Long.toString(intent.expected())));
            case DELETE ->
                    caller.send(
                            "DELETE",
                            path,
                            "{'preconditions':{'resourceVersion':'%d'}}"
                                    .formatted(intent.expected()));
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
                        intent.name(),
                        version,
                        COLORS.get(random.nextInt(COLORS.size())),
                        intent.value());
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
