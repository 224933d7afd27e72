package io.leme.launcher.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.SourceTree;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// The script gives the commands of a terminal only some of the jars.
class TerminalClassPathTest {
    @Test
    void everyJarThatACommandCanReachIsOnItsClassPath() throws Exception {
        Set<String> reached = jarsReachedFrom("io/leme/launcher/TerminalMain");
        // It has only annotations.
        reached.removeIf(jar -> jar.startsWith("j2objc-annotations-"));

        assertThat(reached).anyMatch(jar -> jar.startsWith("netty-codec-http2-"));
        assertThat(classPath("status", reached)).containsAll(reached);
    }

    /// The JVM uses a cache only if the class path begins with that of the training.
    @Test
    void onlyTheConsoleGetsTheJarsOfServersAndGetsThemLast() throws Exception {
        List<String> jars = List.of("armeria-1.jar", "grpc-api-1.jar", "leme-store-raft-1.jar");

        assertThat(classPath("kv", jars)).containsExactly("grpc-api-1.jar");
        assertThat(classPath("console", jars))
                .containsExactly("grpc-api-1.jar", "armeria-1.jar", "leme-store-raft-1.jar");
    }

    private static List<String> classPath(String command, Iterable<String> jars) throws Exception {
        String script =
                """
                . "$0"
                variant=-terminal typed=("$1") words=() all=("${@:2}")
                find_jars() { jars=("${all[@]}"); }
                add_class_path api-gateway && printf %s "${words[1]}"
                """;
        Path functions = SourceTree.path("config/launcher/jvm.sh");
        var words = new ArrayList<>(List.of("bash", "-euc", script, functions.toString(), command));
        jars.forEach(words::add);
        Process bash = new ProcessBuilder(words).redirectErrorStream(true).start();
        String output = bash.inputReader().readAllAsString();
        assertThat(bash.waitFor()).as(output).isZero();
        return List.of(output.split(":"));
    }

    /// Follows the constant pools, except into the console of a store.
    private static Set<String> jarsReachedFrom(String main) throws IOException {
        Set<String> jars = new TreeSet<>();
        Set<String> seen = new HashSet<>(Set.of("io/leme/launcher/terminal/console/StoreConsole"));
        Deque<String> waiting = new ArrayDeque<>(List.of(main));
        while (!waiting.isEmpty()) {
            URL file = ClassLoader.getSystemResource(waiting.remove() + ".class");
            if (file == null || file.getProtocol().equals("jrt")) {
                continue;
            }
            if (file.getProtocol().equals("jar")) {
                jars.add(file.getPath().replaceFirst(".*/([^/]*)!.*", "$1"));
            }
            try (InputStream content = file.openStream()) {
                for (PoolEntry entry :
                        ClassFile.of().parse(content.readAllBytes()).constantPool()) {
                    if (entry instanceof ClassEntry used && seen.add(used.asInternalName())) {
                        waiting.add(used.asInternalName());
                    }
                }
            }
        }
        return jars;
    }
}
