package io.leme.launcher.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.LemeClient;
import io.leme.fixtures.SourceTree;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/// The statements in a `java` block of a page, which use the client of the store.
record ShownJava(String code) {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```java\n(.*?)^```$");
    private static final Pattern COMMENT = Pattern.compile(" // (.*)");
    private static final String CLIENT = "LemeClient.fromEnvironment()";

    /// @param page path from the root of the repository
    static ShownJava firstOn(String page) throws IOException {
        String text = Files.readString(SourceTree.path(page));
        return new ShownJava(BLOCK.matcher(text).results().findFirst().orElseThrow().group(1));
    }

    List<String> comments() {
        return COMMENT.matcher(code).results().map(comment -> comment.group(1)).toList();
    }

    /// Compiles the statements in a folder, runs them with a client, and returns the lines that
    /// they print.
    List<String> run(LemeClient client, Path folder) throws Exception {
        assertThat(code).contains(CLIENT);
        String statements = code.replace(CLIENT, "given").replace("System.out", "out");
        String source =
                """
                import io.leme.client.*;
                import io.leme.client.kv.*;
                import io.leme.client.watch.*;
                import java.util.concurrent.*;
                public class Example {
                    public static void run(java.io.PrintWriter out, LemeClient given)
                            throws Exception { %s }
                }
                """
                        .formatted(statements);
        compile(Files.writeString(folder.resolve("Example.java"), source));

        var printed = new StringWriter();
        try (var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
            loader.loadClass("Example")
                    .getMethod("run", PrintWriter.class, LemeClient.class)
                    .invoke(null, new PrintWriter(printed), client);
        }
        return printed.toString().lines().toList();
    }

    private static void compile(Path source) throws URISyntaxException {
        Path client =
                Path.of(
                        LemeClient.class
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toURI());
        var errors = new StringWriter();
        var out = new PrintWriter(errors);
        int exitCode =
                ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(out, out, "-cp", client.toString(), source.toString());
        assertThat(exitCode).as("%s", errors).isZero();
    }
}
