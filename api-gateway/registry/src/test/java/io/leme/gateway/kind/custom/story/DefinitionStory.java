package io.leme.gateway.kind.custom.story;

import static io.leme.gateway.kind.custom.story.StoryServer.JSON;
import static io.leme.gateway.kind.custom.story.StoryServer.TABLE;
import static io.leme.gateway.kind.custom.story.StoryServer.json;
import static io.leme.gateway.kind.custom.story.StoryServer.parse;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.custom.story.StoryServer.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/// The life of one definition: it changes three times between requests for its objects, and is
/// deleted. The seed alone decides the steps, whatever the server answers.
final class DefinitionStory {
    private static final String DEFINITIONS =
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String MERGE = "application/merge-patch+json";
    private static final String APPLY = "application/apply-patch+yaml";
    private static final String RELEASE = "{\"metadata\":{\"finalizers\":null}}";
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final int GENERATIONS = 4;
    private static final int STEPS = 7;

    private final StoryServer server;
    private final Random random;
    private final RandomDefinition definition;
    private final String group;
    private final String path;
    private final List<JsonNode> exchanges = new ArrayList<>();

    private DefinitionStory(StoryServer server, int seed) {
        this.server = server;
        // The first numbers of neighbouring seeds are alike.
        this.random = new Random(new Random(seed).nextLong());
        this.definition = new RandomDefinition(random);
        this.group = "s" + seed + ".example";
        this.path = DEFINITIONS + "/things." + group;
    }

    /// The requests, each with its answer.
    static List<JsonNode> play(StoryServer server, int seed) {
        var story = new DefinitionStory(server, seed);
        story.run();
        return story.exchanges;
    }

    private void run() {
        String firstRevision = define(1);
        for (int generation = 1; generation <= GENERATIONS; generation++) {
            String watched = things(anyVersion());
            String watch = watched + "?watch=1&" + selector(watched);
            Supplier<Answer> events = server.open("GET", watch, JSON, "");
            if (generation == 1) {
                write("POST", anyVersion(), "a");
                write("APPLY", anyVersion(), "b");
            }
            for (int step = 0; step < STEPS; step++) {
                step();
            }
            Runnable noteResumed = () -> {};
            if (generation == GENERATIONS) {
                noteResumed = resume(watched, firstRevision);
                NAMES.forEach(name -> ask("PATCH", watched + "/" + name, MERGE, RELEASE));
                ask("DELETE", watched, JSON, "");
            }
            // After a list, the cache has all events for the watch.
            ask("GET", watched, JSON, "");
            if (generation == GENERATIONS) {
                send("DELETE", path, JSON, "");
                server.await(() -> send("GET", watched + "?limit=1", JSON, "").code() == 404);
                noteResumed.run();
            } else {
                for (int i = 0; i < 3; i++) {
                    definition.change();
                }
                define(generation + 1);
            }
            note("watch " + watch, events.get());
        }
    }

    /// Returns the resource version of the definition.
    private String define(int generation) {
        String mark = "generation" + generation;
        ObjectNode body = manifest(mark);
        Answer answer =
                generation == 1
                        ? send("POST", DEFINITIONS, JSON, body.toString())
                        : send("PATCH", path, MERGE, body.toString());
        assertThat(answer.code()).as(answer.body()).isIn(200, 201);
        String table = things(definition.served().getFirst()) + "?limit=1";
        server.await(() -> send("GET", table, TABLE, "").body().contains(mark));
        if (generation == 1) {
            server.await(() -> send("GET", path, JSON, "").body().contains("InitialNamesAccepted"));
        }
        note(
                "define " + body.at("/spec/conversion/strategy") + body.at("/spec/versions"),
                new Answer(answer.code(), List.of(), ""));
        return parse(answer.body()).at("/metadata/resourceVersion").asText();
    }

    private ObjectNode manifest(String mark) {
        var body = (ObjectNode) json("{'apiVersion':'apiextensions.k8s.io/v1'}");
        body.put("kind", "CustomResourceDefinition")
                .putObject("metadata")
                .put("name", "things." + group);
        return body.set("spec", definition.spec(mark, server.webhook()).put("group", group));
    }

    private void step() {
        String version = anyVersion();
        String things = things(version);
        String name = definition.any(List.of("a", "a", "a", "b", "b", "b", "c"));
        switch (random.nextInt(32)) {
            case 0, 1 -> write("POST", version, definition.any(List.of("c", name)));
            case 2, 3, 4 -> write("PUT", version, name);
            case 5, 6, 7, 8 -> write("MERGE", version, name);
            case 9, 10 -> ask("GET", things + "/" + name, JSON, "");
            case 11, 12 -> ask("GET", things + "?" + selector(things), JSON, "");
            case 13 -> pages(things + "?limit=1&" + selector(things));
            case 14, 15 -> ask("GET", things + "?includeObject=None", TABLE, "");
            case 16 ->
                    ask(
                            "DELETE",
                            things + (random.nextBoolean() ? "/" + name : "?" + selector(things)),
                            JSON,
                            "");
            case 17 -> ask("PATCH", things + "/" + name, MERGE, RELEASE);
            case 18 -> migrate(things);
            case 19 -> defineWrongly();
            default -> write("APPLY", version, name);
        }
    }

    private void write(String verb, String version, String name) {
        ObjectNode body = object(version, name);
        boolean ofStatus =
                body.has("status") && definition.hasSubresource() && random.nextInt(4) > 0;
        String query =
                "?fieldManager="
                        + definition.any(List.of("one", "two"))
                        + (random.nextInt(15) == 0 ? "&dryRun=All" : "");
        String target = things(version) + "/" + name + (ofStatus ? "/status" : "") + query;
        switch (verb) {
            case "POST" -> ask(verb, things(version) + query, JSON, body.toString());
            case "MERGE" -> ask("PATCH", target, MERGE, body.toString());
            case "APPLY" ->
                    ask("PATCH", target + "&force=" + random.nextBoolean(), APPLY, body.toString());
            default -> {
                body.retain(random.nextInt(3) == 0 ? List.of() : List.of("spec", "status"));
                Answer read = send("GET", things(version) + "/" + name, JSON, "");
                ObjectNode changed = ((ObjectNode) parse(read.body())).setAll(body);
                note(
                        "replace " + target + " " + body,
                        read.code() == 200 ? send(verb, target, JSON, changed.toString()) : read);
            }
        }
    }

    private ObjectNode object(String version, String name) {
        ObjectNode object =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("apiVersion", group + "/" + version)
                        .put("kind", "Thing");
        ObjectNode metadata = object.putObject("metadata").put("name", name);
        if (random.nextInt(4) == 0) {
            metadata.putObject("labels").put("tier", definition.any(List.of("u", "w")));
        }
        if (random.nextInt(8) == 0) {
            metadata.putArray("finalizers").add("example.com/hold");
        }
        ObjectNode spec = definition.values(version);
        if (random.nextInt(12) > 0) {
            object.set("spec", spec);
        }
        if (random.nextInt(5) == 0) {
            object.putObject("status").put("phase", definition.any(List.of("up", "down")));
        }
        return object;
    }

    /// Opens a watch, which lasts until the definition is deleted unless it is refused.
    ///
    /// @return an action that records the answer at the current position in the story
    private Runnable resume(String things, String revision) {
        int place = exchanges.size();
        Supplier<Answer> answer =
                server.open("GET", things + "?watch=1&resourceVersion=" + revision, JSON, "");
        return () -> {
            note("resume " + things, answer.get());
            exchanges.add(place, exchanges.removeLast());
        };
    }

    /// Writes all objects again, and declares that the storage version is the only one in use.
    private void migrate(String things) {
        NAMES.forEach(name -> ask("PATCH", things + "/" + name, MERGE, "{}"));
        String status =
                json("{'status':{'storedVersions':['" + definition.storage() + "']}}").toString();
        note(
                "migrated",
                new Answer(send("PATCH", path + "/status", MERGE, status).code(), List.of(), ""));
    }

    private void defineWrongly() {
        ObjectNode body = manifest("refused");
        JsonNode schema = definition.refusedSchema();
        body.withObject("/spec/versions/0/schema/openAPIV3Schema/properties").set("wrong", schema);
        note("define with " + schema, send("PATCH", path + "?dryRun=All", MERGE, body.toString()));
    }

    /// A server may end a list with an empty page, which is left out.
    private void pages(String target) {
        String token = "";
        do {
            Answer answer = send("GET", target + "&continue=" + token, JSON, "");
            JsonNode page = parse(answer.body());
            if (token.isEmpty() || answer.code() != 200 || !page.path("items").isEmpty()) {
                note("page " + target, answer);
            }
            token = page.at("/metadata/continue").asText();
        } while (!token.isEmpty());
    }

    private String selector(String things) {
        String field = "fieldSelector=spec." + definition.name("colour", things.split("/")[3]);
        return definition.any(
                List.of(
                        "",
                        field + "%3Dblue",
                        field + "!%3Dblue",
                        field + "%3D",
                        field + "!%3Dred,metadata.name!%3Db",
                        "labelSelector=tier",
                        "labelSelector=tint!%3Dblue"));
    }

    private String anyVersion() {
        return definition.any(definition.served());
    }

    private String things(String version) {
        return "/apis/" + group + "/" + version + "/namespaces/default/things";
    }

    private void ask(String method, String target, String type, String body) {
        note(method + " " + target + " " + body, send(method, target, type, body));
    }

    private Answer send(String method, String target, String type, String body) {
        return server.open(method, target, type, body).get();
    }

    private void note(String request, Answer answer) {
        ObjectNode exchange =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("request", request)
                        .put("code", answer.code());
        answer.warnings().forEach(exchange.putArray("warnings")::add);
        answer.body()
                .lines()
                .filter(line -> !line.isEmpty())
                .map(StoryServer::parse)
                .forEach(exchange.putArray("body")::add);
        exchanges.add(exchange);
    }
}
