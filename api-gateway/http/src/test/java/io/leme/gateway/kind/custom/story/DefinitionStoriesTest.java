package io.leme.gateway.kind.custom.story;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.fixtures.SourceTree;
import io.leme.machinery.codec.JsonText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Plays random stories of a definition, and compares the answers with those that a kube-apiserver
/// gave. Each file `SEED.jsonl.gz` has one story, with a request and its answer in each line.
///
/// `-Dleme.stories=FOLDER` names another folder than that of the resources. With
/// `-Dleme.reference=KUBECONFIG`, the missing ones of the first `-Dleme.stories.count` stories are
/// recorded into it.
@Tag("slow")
class DefinitionStoriesTest {
    private static final Path FOLDER =
            Path.of(
                    System.getProperty(
                            "leme.stories",
                            SourceTree.ROOT
                                    + "/api-gateway/http/src/test/resources"
                                    + "/io/leme/gateway/kind/custom/story"));
    private static final String SUFFIX = ".jsonl.gz";

    /// A story mostly waits for kube-apiserver's fixed delays.
    private static final int RECORDED_AT_ONCE = 16;

    /// The seeds of stories in which the changes of the definition alter no object. The gateway
    /// then resumes an old watch, whereas kube-apiserver sends 410.
    private static final Set<Integer> RESUMED = Set.of(4, 8);

    @AutoClose private static HeapStoryServer gateway;

    @BeforeAll
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    static void start(@TempDir Path folder) throws Exception {
        gateway = new HeapStoryServer(folder);
        String reference = System.getProperty("leme.reference");
        if (reference == null) {
            return;
        }
        Files.createDirectories(FOLDER);
        try (var server = new ReferenceStoryServer(Path.of(reference));
                var threads = Executors.newFixedThreadPool(RECORDED_AT_ONCE)) {
            List<Future<Path>> stories =
                    IntStream.rangeClosed(1, Integer.getInteger("leme.stories.count", 20))
                            .filter(seed -> !Files.exists(FOLDER.resolve(seed + SUFFIX)))
                            .mapToObj(seed -> threads.submit(() -> record(server, seed)))
                            .toList();
            for (Future<Path> each : stories) {
                each.get();
            }
        }
    }

    private static Path record(StoryServer server, int seed) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var text = new GZIPOutputStream(bytes)) {
            for (JsonNode each : DefinitionStory.play(server, seed)) {
                text.write(JsonText.line(JsonText.compact(each)));
            }
        }
        return Files.write(FOLDER.resolve(seed + SUFFIX), bytes.toByteArray());
    }

    static List<Integer> seeds() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.map(each -> each.getFileName().toString())
                    .filter(name -> name.endsWith(SUFFIX))
                    .map(name -> Integer.valueOf(name.replace(SUFFIX, "")))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest(name = "story {0}")
    @MethodSource("seeds")
    void theGatewayAnswersAsKubeApiserverDid(int seed) throws IOException {
        List<String> recorded;
        try (var text = new GZIPInputStream(Files.newInputStream(FOLDER.resolve(seed + SUFFIX)))) {
            recorded = new String(text.readAllBytes(), UTF_8).lines().toList();
        }

        List<JsonNode> own = DefinitionStory.play(gateway, seed);

        for (int i = 0; i < Math.min(own.size(), recorded.size()); i++) {
            JsonNode expected = ComparableAnswer.of(StoryServer.parse(recorded.get(i)));
            JsonNode actual = ComparableAnswer.of(own.get(i));
            if (RESUMED.contains(seed) && expected.path("request").asText().startsWith("resume ")) {
                assertThat(actual.path("body").valueStream().map(each -> each.get("type").asText()))
                        .startsWith("ADDED")
                        .doesNotContain("ERROR");
                continue;
            }
            assertThat(actual)
                    .withFailMessage(
                            "story %d, line %d%nkube %s%nleme %s", seed, i + 1, expected, actual)
                    .isEqualTo(expected);
        }
        assertThat(own).hasSameSizeAs(recorded);
    }
}
