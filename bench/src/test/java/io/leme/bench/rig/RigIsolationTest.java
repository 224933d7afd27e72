package io.leme.bench.rig;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.testbed.cluster.ServerProcess;
import io.leme.testbed.load.Polling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs apart from other clusters, because a machine that boots briefly holds their mounts.
@Tag("cluster")
class RigIsolationTest {
    @TempDir Path directory;

    @BeforeEach
    void requireRig() {
        RigPrerequisites.require(RigControlPlane.Kind.LEME);
    }

    @Test
    void aMachineKeepsToItself() throws Exception {
        Path file = Path.of("target", "written-by-a-machine").toAbsolutePath();
        try (var rig = RigDirectory.create(directory);
                var machine = Machine.boot("alone", "", rig.path())) {
            machine.write(file.toString(), "text");

            assertThat(machine.run("cat", file.toString())).isEqualTo("text");
            assertThat(file).doesNotExist();
            assertThat(machine.run("ip -brief link show up")).startsWith("lo ").hasLineCount(1);
            assertThat(machine.run("busybox ps -o comm")).doesNotContain("java");
            assertThat(machine.run("cat /proc/mounts"))
                    .contains(" /proc/sys proc ro,", " /sys sysfs ro,");
        }
    }

    @Test
    void aKilledRigLeavesNothing() throws Exception {
        Path parent = directory.resolve("rigs");
        List<String> java =
                List.of(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "io.leme.bench.BenchMain",
                        "rig",
                        "--temp-dir=" + parent);
        try (var command = ServerProcess.start(java, directory.resolve("log"))) {
            command.awaitReady(
                    "the rig", Polling.NORMAL, () -> command.logTail().contains("control plane"));
            Path rig = parent.toFile().listFiles()[0].toPath();
            assertThat(leftovers(rig)).hasSizeGreaterThan(1);

            command.kill();

            assertEventually(() -> assertThat(leftovers(rig)).isEmpty());
        }
    }

    @Test
    void missingFilesAreNamedBeforeAnythingStarts() {
        var settings =
                new RigSettings(
                        RigControlPlane.Kind.LEME,
                        Optional.of(Path.of("net.yaml")),
                        List.of(Path.of("net.tar")),
                        List.of(),
                        directory);

        assertThatThrownBy(() -> Rig.start(settings))
                .hasMessageContainingAll("no file net.yaml", "no file net.tar");
        assertThat(directory).isEmptyDirectory();
    }

    /// Lists the rig's directory and cgroups that still exist. This covers processes too, because a
    /// cgroup can be removed only when it is empty.
    static List<Path> leftovers(Path rig) {
        return Stream.concat(
                        Stream.of(rig),
                        RigHost.hierarchies().stream()
                                .map(each -> each.parent().resolve(rig.getFileName())))
                .filter(Files::exists)
                .toList();
    }
}
