package io.leme.launcher.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.SourceTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What the JVM of a member makes of an environment that is meant for other programs.
@Tag("process")
class LauncherEnvironmentTest {
    private static final Path PARTS = SourceTree.path("config/launcher");

    @TempDir Path home;

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void onlyOptionsThatContradictOursAreLeftOut(String variable) throws Exception {
        String options =
                "-XX:+UseG1GC -Dkept='a  -XX:+UseZGC' -XX:MaxPermSize=1g -Duser.language=fa"
                        + " -Djava.security.manager=allow -Dfile.encoding=ISO-8859-1";

        assertThat(settings(Map.of(variable, options)))
                .contains("Using Serial", "kept = a  -XX:+UseZGC")
                .contains("user.language = en", "file.encoding = UTF-8");
    }

    @ParameterizedTest
    @CsvSource({
        "StoreMain, 0077 -Dleme.umask=0002",
        "LemeMain, 0077 -Dleme.umask=0002",
        "GatewayMain, 0077",
        "BackupMain, 0077",
        "SnapshotMain, 0077",
        "ImportMain, 0077",
        "TerminalMain, 0002"
    })
    void commandsThatWriteDataGetAPrivateUmaskAfterTheBuild(String main, String expected)
            throws Exception {
        String script =
                """
                . "$0/jvm.sh"
                prepare() { echo "build $(umask)"; }
                use_prepared_files() { :; }
                jvm() { words=(bash -c 'echo $(umask) "$@"' jvm "${@:3}"); }
                umask 002
                start module "$1"
                """;
        Process process =
                new ProcessBuilder("bash", "-euc", script, PARTS.toString(), main).start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8).lines())
                .containsExactly("build 0002", expected);
    }

    @Test
    void aUsersLimitOfFreeHeapReplacesBothOfOurs() throws Exception {
        assertThat(settings(Map.of("LEME_JAVA_OPTS", "-XX:MinHeapFreeRatio=50")))
                .contains("Using Serial");
    }

    @Test
    void aCollectorThatIsMeantForLemeIsUsed() throws Exception {
        assertThat(settings(Map.of("LEME_JAVA_OPTS", "-XX:+UseG1GC"))).contains("Using G1");
    }

    @ParameterizedTest
    @CsvSource({"LANG, C", "LC_ALL, POSIX", "LANG, fa_IR.UTF-8", "LC_TIME, xx_YY"})
    void pathsAndOutputAreUtf8InAnyLocale(String variable, String locale) throws Exception {
        assertThat(settings(Map.of(variable, locale)))
                .contains("sun.jnu.encoding = UTF-8", "stdout.encoding = UTF-8")
                .contains("user.language = en");
    }

    @Test
    void theCarriageReturnOfAFileWithCrlfIsDropped() throws Exception {
        assertThat(
                        settings(
                                Map.of(
                                        "LEME_JAVA_OPTS",
                                        "-XX:+UseG1GC\r",
                                        "JAVA_HOME",
                                        System.getProperty("java.home") + "\r")))
                .contains("Using G1");
    }

    @Test
    void aSourceTreeUnpacksNativeLibrariesIntoItself() throws Exception {
        Path target = Files.createDirectory(home.resolve("target"));

        assertThat(settings(Map.of()))
                .contains("leme.native.workdir = " + target, "ZstdTempFolder = " + target)
                .contains("io.netty.native.workdir = " + target);
    }

    private String settings(Map<String, String> variables) throws Exception {
        String script =
                """
                parts=$0 home=$1
                for part in environment memory jvm; do . "$parts/$part.sh"; done
                find_jars() { jars=(.); }
                jvm raft-store StoreMain -Xlog:gc -XshowSettings:properties
                exec "${words[@]:0:${#words[@]}-1}" -version
                """;
        var builder = new ProcessBuilder("bash", "-euc", script, PARTS.toString(), home.toString());
        builder.environment().keySet().removeIf(name -> !name.equals("PATH"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().putAll(variables);
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
