package io.leme.launcher.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.SourceTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How the launcher finds or fetches a JDK, on a machine whose JDKs and package managers are fakes.
@Tag("process")
class LauncherJdkTest {
    private static final String INSTALLS = "mkdir -p \"$5/lib\" && cp -R package \"$5/lib/jvm\"";

    @TempDir Path home;

    @ParameterizedTest
    @CsvSource({
        "17.0.15, 1.8.0 25.0.2 26, jdks/25.0.2",
        "26, 25, jdks/25",
        "25.0.1, 25.0.2, named",
        "21, 24.0.1 26.0.1 27-ea, jdks/26.0.1"
    })
    void aJdk25IsPreferredToALaterOne(String named, String installed, String chosen)
            throws Exception {
        jdk("named", named);
        for (String version : installed.split(" ")) {
            jdk("jdks/" + version, version);
        }

        assertThat(find("JAVA_HOME=named", "false")).isEqualTo("found " + chosen + "\n");
    }

    @Test
    void aMissingJdkIsFetchedOnce() throws Exception {
        jdk("package", "25.0.2");
        String found = "found " + home.resolve(".cache/leme/jdk-25/home") + "\n";

        assertThat(find("", INSTALLS)).contains("fetching OpenJDK with micromamba").endsWith(found);
        assertThat(find("", "false")).isEqualTo(found);
    }

    @Test
    void aFailedDownloadIsNeverUsed() throws Exception {
        jdk("package", "25.0.2");

        assertThat(find("", INSTALLS + "; exit 1"))
                .contains("micromamba gave no working JDK")
                .endsWith("brew install openjdk@25\n");
        assertThat(home.resolve(".cache/leme/jdk-25")).doesNotExist();
    }

    @Test
    void fetchingCanBeForbidden() throws Exception {
        jdk("package", "25.0.2");

        assertThat(find("LEME_FETCH_JDK=off", INSTALLS)).endsWith("brew install openjdk@25\n");
        assertThat(home.resolve(".cache")).doesNotExist();
    }

    private String find(String setting, String micromamba) throws Exception {
        program("bin/micromamba", micromamba);
        for (String other : new String[] {"apt-cache", "mamba", "conda", "brew"}) {
            program("bin/" + other, "false");
        }
        String script =
                """
                say() { echo "$*"; }
                die() { say "$@"; exit 1; }
                parts=$0/config/launcher HOME=$1 PATH=$1/bin:$PATH JAVA_HOME= XDG_CACHE_HOME=
                LEME_FETCH_JDK=on
                . "$parts/jdk.sh"
                installed_jdks() { ls -d jdks/* 2>/dev/null; }
                eval "$2"
                find_jdk
                echo "found $JAVA_HOME"
                """;
        String root = SourceTree.ROOT.toString();
        Process bash =
                new ProcessBuilder("bash", "-euc", script, root, home.toString(), setting)
                        .directory(home.toFile())
                        .redirectErrorStream(true)
                        .start();
        return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private void jdk(String folder, String version) throws IOException {
        program(folder + "/bin/java", "true");
        program(folder + "/bin/javac", "true");
        Files.writeString(home.resolve(folder + "/release"), "JAVA_VERSION=\"" + version + "\"\n");
    }

    private void program(String name, String body) throws IOException {
        Files.createDirectories(home.resolve(name).getParent());
        Path file = Files.writeString(home.resolve(name), "#!/bin/sh\n" + body + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }
}
