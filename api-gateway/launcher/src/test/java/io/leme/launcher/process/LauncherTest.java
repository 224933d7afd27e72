package io.leme.launcher.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.leme.fixtures.Eventually;
import io.leme.fixtures.SourceTree;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The script `leme` in the environments that service managers and test frameworks give it: in a
/// tree of its own, whose build has nothing to do, with the classes of this test run.
@Tag("process")
class LauncherTest {
    private static final Path REPOSITORY = SourceTree.ROOT;
    private static final String NO_DATA = " is not a data directory of 'leme up'";

    @TempDir Path folder;
    private Path tree;

    @BeforeEach
    void makeTree() throws IOException {
        tree = Files.createDirectory(folder.resolve("a tree"));
        Files.copy(REPOSITORY.resolve("leme"), tree.resolve("leme"));
        LinkedRelease.copyFolder(
                REPOSITORY.resolve("config/launcher"), tree.resolve("config/launcher"));
        Files.copy(REPOSITORY.resolve("pom.xml"), tree.resolve("pom.xml"));
        Path build = Files.writeString(tree.resolve("mvnw"), "#!/bin/sh\n");
        assertThat(build.toFile().setExecutable(true)).isTrue();
        Path target = Files.createDirectories(tree.resolve("api-gateway/launcher/target"));
        Files.writeString(target.resolve("classpath"), System.getProperty("java.class.path"));
        // The trees share the launcher's Java, which takes seconds to compile.
        Files.createDirectories(REPOSITORY.resolve("target/launcher"));
        for (String shared :
                List.of(
                        "target/launcher",
                        "raft-store/common/src",
                        "api-gateway/launcher/src",
                        "bench/src",
                        "config/checkout/src")) {
            Files.createDirectories(tree.resolve(shared).getParent());
            Files.createSymbolicLink(tree.resolve(shared), REPOSITORY.resolve(shared));
        }
    }

    /// The last is a file.
    @ParameterizedTest
    @ValueSource(strings = {"HOME=", "HOME=/no/such/folder", "HOME=/dev/null"})
    void aHomeThatIsOfNoUseIsNotNeeded(String home) throws Exception {
        assertThat(run(folder, List.of(home), tree + "/leme", "env", "--data-dir=none"))
                .contains(NO_DATA);
    }

    @ParameterizedTest
    @ValueSource(strings = {"up", "gateway", "env"})
    void commandsRunWithoutHome(String command) throws Exception {
        assertThat(run(folder, List.of(), tree + "/leme", command, "--unknown"))
                .contains("Try: leme " + command + " --help");
    }

    @ParameterizedTest
    @CsvSource({
        "up --nodes 3 --help, --in-memory",
        "help store, --initial-cluster",
        "snapshot restore -h, Usage: leme snapshot restore",
        "bench compare --help, Usage: leme bench compare",
        "test --help, Usage: leme test",
        "check --help, Usage: leme check",
        "build --help, train the caches",
        "stoer, there is no command 'stoer'",
        "snapshot svae, there is no command 'snapshot svae'"
    })
    void helpAndMistypedCommandsNeedNoBuild(String words, String answer) throws Exception {
        assertThat(run(tree, List.of("LEME_AOT=on"), ("./leme " + words).split(" ")))
                .contains(answer);
        assertThat(tree.resolve("target").toFile().list()).containsExactly("launcher");
    }

    @Test
    void aStartBuildsOnlyWhatItRuns() throws Exception {
        Files.writeString(
                tree.resolve("mvnw"),
                "#!/bin/sh\necho \"$@\"\necho '[INFO] Building Leme wire 1.0   [3/10]'\n");

        assertThat(run(tree, List.of(), "./leme", "up", "--nodes=x")).contains("[3/10] wire");
        assertThat(tree.resolve("target/leme-build.log"))
                .content()
                .contains("-Dmaven.test.skip=true", "--projects api-gateway/launcher");
    }

    @ParameterizedTest
    @ValueSource(strings = {"LEME_AOT=manual", "CI=true"})
    void testsAndContinuousIntegrationStartNoTraining(String setting) throws Exception {
        assertThat(run(tree, List.of("LEME_AOT=on", setting), "./leme", "up", "--nodes=x"))
                .contains("'./leme build' trains one");
        assertThat(attempts()).isEmpty();
        assertThat(tree.resolve("target/leme-train.log")).doesNotExist();
    }

    /// The last act of a training that is stopped is to allow the next attempt.
    @Test
    void aTrainingInTheBackgroundEndsWithItsServer() throws Exception {
        withMemory(8192);
        withCurrentBuild();
        Files.writeString(tree.resolve("target/leme-train.log"), "of an earlier training");

        assertThat(run(tree, List.of("LEME_AOT=on"), "./leme", "up", "--nodes=x"))
                .contains("one is trained in the background");

        Eventually.assertEventually(() -> assertThat(attempts()).isEmpty());
        assertThat(tree.resolve("target/leme-train.log")).isEmptyFile();
    }

    @Test
    void aSmallMachineTrainsNothingInTheBackground() throws Exception {
        withMemory(2048);
        withCurrentBuild();

        assertThat(run(tree, List.of("LEME_AOT=on"), "./leme", "up", "--nodes=x"))
                .contains("'./leme build' trains one");
        assertThat(attempts()).isEmpty();
    }

    @Test
    void aTrainingOfTheStoreDoesNotRebuildAStaleGateway() throws Exception {
        withMemory(8192);
        withCurrentBuild();
        edit("api-gateway/api");

        assertThat(run(tree, List.of("LEME_AOT=on"), "./leme", "store", "--unknown"))
                .contains("'./leme build' trains one");
        assertThat(run(tree, List.of("LEME_TRAINING=on"), "./leme", "bench", "certificates", "k"))
                .contains("the sources have changed during the training");
    }

    @Test
    void anEditOfTheTestbedRebuildsTheBenchmarks() throws Exception {
        withCurrentBuild();
        String[] command = {"./leme", "bench", "certificates", "keys"};
        assertThat(run(tree, List.of(), command)).doesNotContain("building");

        edit("config/testbed");

        assertThat(run(tree, List.of(), command)).contains("building");
    }

    /// Gives each program a stamp that the script accepts.
    private void withCurrentBuild() throws IOException {
        Path jar = Files.createDirectories(tree.resolve("client/wire/target")).resolve("a.jar");
        String path = Files.writeString(jar, "x").toRealPath().toString();
        for (String module : List.of("raft-store/server", "api-gateway/launcher", "bench")) {
            Path target = Files.createDirectories(tree.resolve(module + "/target"));
            Files.writeString(target.resolve("leme-built"), path + ":" + path);
        }
    }

    private void edit(String module) throws IOException {
        Path sources = Files.createDirectories(tree.resolve(module + "/src/main"));
        Files.setLastModifiedTime(sources, FileTime.from(Instant.now().plusSeconds(60)));
    }

    private void withMemory(int megabytes) throws IOException {
        Files.writeString(
                tree.resolve("config/launcher/memory.sh"),
                "find_memory() { memory=%d; }\n".formatted(megabytes),
                StandardOpenOption.APPEND);
    }

    private String[] attempts() {
        File target = tree.resolve("api-gateway/launcher/target").toFile();
        return Objects.requireNonNull(target.list((_, name) -> name.endsWith(".attempt")));
    }

    @Test
    void aTestBuildsOnlyItsModuleAndOnlyOnce() throws Exception {
        Files.writeString(tree.resolve("mvnw"), "#!/bin/sh\necho \"$@\"\n");

        assertThat(run(tree, List.of(), "./leme", "test", "Launcher*Test#a*"))
                .contains("building api-gateway/launcher with tests");
        assertThat(tree.resolve("target/leme-build.log"))
                .content()
                .contains("--projects config/fixtures,api-gateway/launcher --also-make");
        assertThat(run(tree, List.of(), "./leme", "test", "api-gateway"))
                .doesNotContain("building");
    }

    /// It ends after the libraries, because this tree lacks the files of a release.
    @Test
    void librariesAreInstalledUnderTheVersionThatAProjectAsksFor() throws Exception {
        String version = run(tree, List.of(), "./leme", "version").strip().split(" ")[1];
        String build =
                """
                #!/bin/sh
                for module in wire java shaded test bom; do
                  mkdir -p client/$module/target/javac
                  echo '<v>VERSION</v>' >client/$module/target/javac/.flattened-pom.xml
                done
                """;
        Files.writeString(tree.resolve("mvnw"), build.replace("VERSION", version));

        assertThat(run(tree, List.of(), "./leme", "install", "--as-version=0.0.7"))
                .contains("installed io.leme:leme-client:0.0.7");
        assertThat(tree.resolve("target/install/leme-test.pom")).hasContent("<v>0.0.7</v>");
    }

    @Test
    void aReleaseIsBuiltApartFromWhatTheCheckoutRuns() throws Exception {
        Files.writeString(tree.resolve("mvnw"), "#!/bin/sh\necho \"$@\"\n");

        run(tree, List.of(), "./leme", "build");
        assertThat(tree.resolve("target/leme-build.log")).content().contains("-Pquick ");
        FileTime built = Files.getLastModifiedTime(tree.resolve("bench/target/leme-built"));

        assertThat(run(tree, List.of(), "./leme", "install")).contains("building a release");
        assertThat(tree.resolve("target/leme-build.log")).content().contains("-Pquick,release ");
        assertThat(tree.resolve("bench/target/javac/leme-built"))
                .content()
                .startsWith(tree.toRealPath() + "/bench/target/javac/leme-bench-");
        assertThat(Files.getLastModifiedTime(tree.resolve("bench/target/leme-built")))
                .isEqualTo(built);
    }

    @Test
    void aReleaseKeepsNoOutputOfAnEarlierBuild() throws Exception {
        Path classes = Files.createDirectories(tree.resolve("bench/target/javac/classes"));
        Path deletedResource = Files.createFile(classes.resolve("deleted.txt"));

        assertThat(run(tree, List.of(), "./leme", "install")).contains("building a release");

        assertThat(deletedResource).doesNotExist();
    }

    @Test
    void aFailedBuildShowsItsErrorsAndStartsNothing() throws Exception {
        Files.writeString(tree.resolve("mvnw"), "#!/bin/sh\necho '[ERROR] A.java:1'\nexit 1\n");

        assertThat(run(tree, List.of(), "./leme", "env"))
                .contains("[ERROR] A.java:1", "building failed")
                .doesNotContain(NO_DATA);
        assertThat(tree.resolve("api-gateway/launcher/target/leme-built")).doesNotExist();
    }

    @Test
    void aTreeIsBuiltWithoutHome() throws Exception {
        assertThat(run(folder, List.of(), tree + "/leme", "build")).contains("leme: built in");
        assertThat(tree.resolve("target/leme-built")).exists();
    }

    @Test
    void onlyTheServerGetsItsSettingsAndTheSocketOfSystemd() throws Exception {
        String print = "echo \"${NOTIFY_SOCKET-}/${WATCHDOG_USEC-}/${ETCD_WAL_DIR-}\"";
        Files.writeString(tree.resolve("mvnw"), "#!/bin/sh\n" + print + "\n");
        String script =
                """
                home=$0 parts=$0/config/launcher program=leme typed=(env)
                . "$parts/jdk.sh" && . "$parts/checkout.sh"
                prepare bench 2>/dev/null && sh -c "$1"
                """;
        List<String> settings = List.of("NOTIFY_SOCKET=@n", "WATCHDOG_USEC=5", "ETCD_WAL_DIR=w");

        assertThat(run(folder, settings, "bash", "-euc", script, tree.toString(), print))
                .isEqualTo("@n/5/w\n");
        assertThat(tree.resolve("target/leme-build.log")).hasContent("//");
    }

    /// Bash names the signal only if the process was ended by it, and not by exit code 143.
    @Test
    void aStopDuringTheBuildEndsByTheSignal() throws Exception {
        Files.writeString(tree.resolve("mvnw"), "#!/bin/sh\nkill $PPID\nexec tail -f /dev/null\n");

        assertThat(run(folder, List.of(), "bash", "-c", "\"$0\" build; echo $?", tree + "/leme"))
                .contains("Terminated")
                .endsWith("143\n");
    }

    @Test
    void theTreeIsFoundThroughLinksAndFromAnyFolder() throws Exception {
        Path bin = Files.createDirectory(folder.resolve("bin"));
        Files.createSymbolicLink(bin.resolve("leme"), Path.of("../link"));
        Files.createSymbolicLink(folder.resolve("link"), Path.of("a tree/leme"));

        assertThat(run(bin, List.of(), "./leme", "version")).startsWith("leme ");
        assertThat(run(folder, List.of("CDPATH=" + folder), "a tree/leme", "version"))
                .startsWith("leme ");
    }

    @Test
    void filesMayHaveAnyNameWhereNothingNamesACharacterSet() throws Exception {
        assertThat(run(folder, List.of(), tree + "/leme", "env", "--data-dir=dados-não"))
                .contains("dados-não" + NO_DATA);
    }

    @Test
    void aReleaseRunsWithItsOwnRuntimeFromAnyFolder() throws Exception {
        Path release = LinkedRelease.make(folder.resolve("a release"));
        Path link = Files.createSymbolicLink(folder.resolve("l"), release.resolve("bin/leme"));

        assertThat(run(folder, List.of("JAVA_HOME=/none"), link.toString(), "version"))
                .isEqualTo("leme 1.2.3\n");
        assertThat(run(folder, List.of("JAVA_HOME=/none"), link.toString(), "env", "--data-dir=d"))
                .contains(NO_DATA);
        assertThat(run(folder, List.of(), link.toString(), "test"))
                .contains("'leme test' needs the source tree");
    }

    @Test
    void aLinkNamedKubectlLemeIsAPluginWithTheClientsAlone() throws Exception {
        String link =
                Files.createSymbolicLink(folder.resolve("kubectl-leme"), tree.resolve("leme"))
                        .toString();

        assertThat(run(folder, List.of(), link, "undo", "--help"))
                .contains("Usage: kubectl leme undo", "  kubectl leme undo deploy/web");
        assertThat(run(folder, List.of(), link, "undo", "--unknown"))
                .contains("Try: kubectl leme undo --help");
        assertThat(run(folder, List.of(), link, "up"))
                .contains("there is no command 'up'", "Try: kubectl leme --help");
    }

    /// `ls` stands in for the JVM, because it refuses the options under the name of its process.
    @Test
    @EnabledOnOs(OS.LINUX)
    void aLinkNamedEtcdStartsAStoreUnderThatName() throws Exception {
        Path release = LinkedRelease.make(folder.resolve("release"));
        Path link = Files.createSymbolicLink(folder.resolve("etcd"), release.resolve("bin/leme"));
        Files.delete(release.resolve("runtime"));
        Path bin = Files.createDirectories(release.resolve("runtime/bin"));
        Files.createSymbolicLink(bin.resolve("java"), Path.of("/bin/ls"));

        assertThat(run(folder, List.of(), link.toString(), "--name=a")).startsWith("etcd: ");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void anImageIsMadeOfARelease() throws Exception {
        Path release = LinkedRelease.make(folder.resolve("release"));
        Files.writeString(tree.resolve("mvnw"), "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
        String image = Files.readString(REPOSITORY.resolve("config/image/pom.xml"));

        String output =
                run(folder, List.of(), tree + "/leme", "image", "--release=release", "--base=b:1");

        assertThat(output.lines())
                .contains("jib:buildTar", "-Dimage.base=b:1", "-Dimage.name=leme:1.2.3")
                .contains("-Dimage.release=" + release)
                .contains("-Dimage.output=" + release + "-image.tar");
        assertThat(Pattern.compile("\\$\\{(image\\.\\w+)}").matcher(image).results())
                .map(property -> property.group(1))
                .isNotEmpty()
                .allMatch(name ->
                        image.contains("<" + name + ">") || output.contains("-D" + name + "="));
    }

    @ParameterizedTest
    @ValueSource(strings = {"A=", "HOME=", "HOME=/no/such/folder", "HOME=/dev/null"})
    void theBuildFindsMavenWithoutAUsefulHome(String home) throws Exception {
        Path own = Path.of(System.getProperty("user.home"), ".m2", "wrapper");
        assumeTrue(Files.isDirectory(own), "Maven is not in the home that the system knows");

        assertThat(run(REPOSITORY, List.of(home), "./mvnw", "--version"))
                .startsWith("Apache Maven 3.");
    }

    /// Runs a command to its end in an environment of these settings and little else.
    private String run(Path directory, List<String> settings, String... command) throws Exception {
        List<String> words = new ArrayList<>(List.of("env", "-i"));
        Map.of(
                        "PATH", System.getenv("PATH"),
                        "JAVA_HOME", System.getProperty("java.home"),
                        "LEME_AOT", "off")
                .forEach((name, value) -> words.add(name + "=" + value));
        words.addAll(settings);
        words.addAll(List.of(command));
        Path output = Files.createTempFile(folder, "run", ".out");
        Process process =
                new ProcessBuilder(words)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        assertThat(process.waitFor(4, TimeUnit.MINUTES)).as("in time").isTrue();
        return Files.readString(output);
    }
}
