package io.leme.test.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.leme.fixtures.SourceTree;
import io.leme.test.BuiltLeme;
import io.leme.test.EnableLeme;
import io.leme.test.fault.Calm;
import io.leme.test.fault.ChaosTest;
import io.leme.test.fault.JupiterRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the examples of `docs/testing/faults.md`.
@Tag("process")
class FaultsGuideTest {
    private static final Path GUIDE = SourceTree.path("docs/testing/faults.md");
    private static final Pattern EXAMPLE = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

    @BeforeAll
    static void install() {
        BuiltLeme.install();
    }

    @Test
    void theGuideShowsWhatRunsHere() throws IOException {
        StringBuilder sources = new StringBuilder();
        try (Stream<Path> files = Files.walk(SourceTree.path("client/test/src/test/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sources.append(code(Files.readString(file)));
            }
        }
        List<String> examples =
                EXAMPLE.matcher(Files.readString(GUIDE))
                        .results()
                        .map(example -> code(example.group(1)))
                        .toList();

        assertThat(examples).hasSizeGreaterThan(7);
        assertThat(examples).allMatch(example -> sources.indexOf(example) >= 0, "is in a test");
    }

    @Test
    void theOperatorWithItsBugsPassesOnACalmCluster() {
        JupiterRun run = JupiterRun.of(DatabaseOperatorTest.class, "off");

        assertThat(run.failures()).isEmpty();
        assertThat(run.passed()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "1, the schema is loaded once, TimeoutAfterWrite: create jobs",
        "50, the password stays, StaleRead: list secrets",
        "12, a deleted database is dropped, WatchExpired: DELETED databases"
    })
    void aSeedFindsEachBug(String seed, String assertion, String fault) throws IOException {
        String printed =
                JupiterRun.printedBy(() ->
                        assertThat(JupiterRun.of(DatabaseOperatorTest.class, seed).failures())
                                .singleElement()
                                .asString()
                                .contains(assertion));

        assertThat(printed).contains("Chaos with seed " + seed + ",", fault);
        assertThat(Files.readString(GUIDE)).contains("| " + seed + " | " + assertion + " |");
    }

    @Test
    void theMendedOperatorPassesAHundredSeeds() {
        JupiterRun run = JupiterRun.of(MendedOperatorTest.class, "");

        assertThat(run.failures()).isEmpty();
        assertThat(run.passed()).hasSize(100);
    }

    /// Without white space, which differs with the indentation, and without `static`, which the
    /// classes here need because they are nested.
    private static String code(String text) {
        return text.replace("static class", "class").replaceAll("\\s+", "");
    }

    @EnableLeme(crds = "src/test/crds", chaos = 1)
    static class DatabaseOperatorTest {
        @Test
        void managesDatabases(KubernetesClient client, @Calm KubernetesClient admin) {
            DatabaseStory.lifeOfTwoDatabases(new DatabaseOperator(client, new SqlServer()), admin);
        }
    }

    @EnableLeme(crds = "src/test/crds")
    static class MendedOperatorTest {
        @ChaosTest(seeds = 100)
        void managesDatabases(KubernetesClient client, @Calm KubernetesClient admin) {
            DatabaseStory.lifeOfTwoDatabases(new MendedOperator(client, new SqlServer()), admin);
        }
    }
}
