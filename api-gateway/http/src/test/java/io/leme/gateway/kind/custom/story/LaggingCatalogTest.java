package io.leme.gateway.kind.custom.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.kind.custom.story.StoryServer.Answer;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.option.ListOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Requests that begin with a catalog from before the last change of a definition.
class LaggingCatalogTest {
    private static final String DEFINITIONS =
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String DEFINITION = DEFINITIONS + "/boats.a.example";
    private static final String BOATS = "/apis/a.example/v1/boats";
    private static final String JSON = "application/json";
    private static final String MERGE = "application/merge-patch+json";
    private static final String SMALL = "'size':{'type':'integer','maximum':5}";

    private HeapStoryServer server;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        server = new HeapStoryServer(folder);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "POST, '', application/json, two, 1",
        "POST, ?dryRun=All, application/json, two, 1",
        "POST, '', application/json, two, 9",
        "PATCH, /one, application/merge-patch+json, one, 1",
        "PATCH, /one, application/merge-patch+json, one, 2",
        "PATCH, /one?fieldManager=m, application/apply-patch+yaml, one, 1"
    })
    void aFieldThatWasJustDefinedIsKept(
            String method, String suffix, String type, String name, int size) {
        defineWithOneBoat();
        redefine("'size':{'type':'integer'},'sail':{'type':'string'}");

        Answer answer = send(method, BOATS + suffix, type, boat(name, size + ",'sail':'red'"));

        assertThat(answer.code()).as(answer.body()).isIn(200, 201);
        assertThat(answer.body()).contains("\"sail\":\"red\"");
        assertThat(answer.warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/one", "", "?labelSelector=!absent"})
    void aFieldThatAnotherGatewayHasWrittenIsRead(String suffix) {
        defineWithOneBoat();
        ResourceCatalog before = server.catalog();
        redefine(SMALL + ",'sail':{'type':'string'}");
        send("PATCH", BOATS + "/one", MERGE, "{'sail':'red'}");
        server.lagAt(before);

        assertThat(send("GET", BOATS + suffix, JSON, "").body()).contains("\"sail\":\"red\"");
    }

    @Test
    void aWatchHidesAFieldOnlyAfterItsDefinitionIsConfirmed() throws InterruptedException {
        defineWithOneBoat();
        Resource boats = server.resource(new GroupVersionResource("a.example", "v1", "boats"));
        try (ObjectWatch watch = boats.watch("", ListOptions.ALL)) {
            assertThat(watch.next()).isInstanceOf(WatchSignal.Changed.class);

            server.store("/registry/a.example/boats/two", boat("two", "1,'sail':'red'"));

            assertThat(watch.next())
                    .isInstanceOfSatisfying(
                            WatchSignal.Failed.class,
                            end -> assertThat(end.status().code()).isEqualTo(410));
        }
        try (ObjectWatch watch = boats.watch("", ListOptions.ALL)) {
            assertThat(List.of(watch.next(), watch.next()))
                    .hasOnlyElementsOfType(WatchSignal.Changed.class);
        }
    }

    @Test
    void aRuleThatWasJustTightenedHolds() {
        defineWithOneBoat();
        redefine(SMALL.replace('5', '2'));

        assertThat(send("PATCH", BOATS + "/one", MERGE, "{'size':3}").code()).isEqualTo(422);
    }

    @Test
    void aKindThatWasJustDefinedIsFound() {
        ResourceCatalog before = server.catalog();
        define();
        server.lagAt(before);

        assertThat(send("GET", BOATS, JSON, "").code()).isEqualTo(200);
    }

    @Test
    void aDeletedDefinitionLeavesNoCache() {
        defineWithOneBoat();
        server.await(() -> server.cacheBytes() > 0);

        send("DELETE", DEFINITION, JSON, "");

        // The watch of the definitions stays.
        server.await(() -> server.cacheBytes() == 0 && server.storeWatches() == 1);
        defineWithOneBoat();
    }

    private void defineWithOneBoat() {
        define();
        assertThat(send("POST", BOATS, JSON, boat("one", "1")).code()).isEqualTo(201);
    }

    private void define() {
        send(
                "POST",
                DEFINITIONS,
                JSON,
                "{'metadata':{'name':'boats.a.example'},'spec':{'group':'a.example','scope':"
                        + "'Cluster','names':{'plural':'boats','kind':'Boat'},"
                        + versions(SMALL)
                        + "}}");
        server.await(() -> send("GET", DEFINITION, JSON, "").body().contains("Established"));
    }

    private void redefine(String fields) {
        ResourceCatalog before = server.catalog();
        String patch = "{'spec':{" + versions(fields) + "}}";
        assertThat(send("PATCH", DEFINITION, MERGE, patch).code()).isEqualTo(200);
        server.lagAt(before);
    }

    private static String versions(String fields) {
        return "'versions':[{'name':'v1','served':true,'storage':true,'schema':"
                + "{'openAPIV3Schema':{'type':'object','properties':{%s}}}}]".formatted(fields);
    }

    private static String boat(String name, String size) {
        return "{'apiVersion':'a.example/v1','kind':'Boat','metadata':{'name':'%s'},'size':%s}"
                .formatted(name, size);
    }

    private Answer send(String method, String target, String type, String body) {
        return server.open(method, target, type, body.replace('\'', '"')).get();
    }
}
