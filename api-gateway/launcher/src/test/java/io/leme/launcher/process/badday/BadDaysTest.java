package io.leme.launcher.process.badday;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.lifecycle.Closer;
import io.leme.machinery.meta.BundledText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Leme's controllers for real nodes leave the same objects alive as those of Kubernetes, after
/// each round of each story. The diaries of a run are left in `target/bad-days`.
///
/// `-Dleme.days=1-100,250` chooses the seeds.
@Tag("process")
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class BadDaysTest {
    private static final String ALL = "1-100";

    /// Few stories that take most kinds of step between them.
    private static final String VARIED = "16,20,21,42,52,79";

    private static final Path OUTPUT = Path.of("target", "bad-days");

    private final Closer closer = new Closer();

    @TempDir private Path folder;

    @AfterEach
    void stop() {
        closer.close();
    }

    @Test
    void recordedStoriesAgreeInVirtualTime() throws Exception {
        assertAgreement(new VirtualLeme(folder, closer), recorded(VARIED));
    }

    @Test
    @EnabledIfSystemProperty(named = "leme.days", matches = ".+")
    void recordedStoriesAgreeInRealTime() throws Exception {
        assertAgreement(LemeWithWorkers.start(folder, closer), recorded(ALL));
    }

    @Test
    void storiesAgreeWithRealKubernetes() throws Exception {
        List<Diary> kubernetes;
        try (var processes = new Closer()) {
            var cluster = new RealKubernetes(folder.resolve("kubernetes"), processes);
            // A round waits for the recorded objects, because Kubernetes lags on a busy machine
            // too.
            kubernetes = new BadDay(cluster, seeds(ALL), bySeed(allRecorded())).tell();
        }
        save("kubernetes.txt", kubernetes);

        assertAgreement(LemeWithWorkers.start(folder, closer), kubernetes);
    }

    private static void assertAgreement(StoryCluster leme, List<Diary> kubernetes)
            throws Exception {
        Map<Integer, Diary> expected = bySeed(kubernetes);
        List<Diary> told = new BadDay(leme, expected.keySet(), expected).tell();
        save("leme.txt", told);

        List<String> differences =
                told.stream()
                        .flatMap(each ->
                                each
                                        .differenceFrom(requireNonNull(expected.get(each.seed())))
                                        .stream())
                        .toList();
        assertThat(differences)
                .withFailMessage(
                        "%d of %d stories differ:%n%s",
                        differences.size(), told.size(), String.join("", differences))
                .isEmpty();
    }

    private static List<Diary> recorded(String byDefault) {
        List<Integer> seeds = seeds(byDefault);
        List<Diary> diaries =
                allRecorded().stream().filter(each -> seeds.contains(each.seed())).toList();
        assertThat(diaries).map(Diary::seed).containsAll(seeds);
        return diaries;
    }

    private static List<Diary> allRecorded() {
        return Diary.parse(BundledText.read(BadDaysTest.class, "kubernetes.txt"));
    }

    private static Map<Integer, Diary> bySeed(List<Diary> diaries) {
        Map<Integer, Diary> bySeed = new TreeMap<>();
        diaries.forEach(each -> bySeed.put(each.seed(), each));
        return bySeed;
    }

    private static void save(String name, List<Diary> diaries) throws IOException {
        Files.writeString(Files.createDirectories(OUTPUT).resolve(name), Diary.text(diaries));
    }

    private static List<Integer> seeds(String byDefault) {
        return Stream.of(System.getProperty("leme.days", byDefault).split(",", -1))
                .map(range -> Stream.of(range.split("-", -1)).map(Integer::valueOf).toList())
                .flatMap(ends -> IntStream.rangeClosed(ends.getFirst(), ends.getLast()).boxed())
                .toList();
    }
}
