package io.leme.test;

import io.leme.fixtures.AotCache;
import io.leme.fixtures.ServerJvm;
import io.leme.testbed.cluster.LocalApiServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// An installation of Leme that starts the classes of this build. The launcher of the checkout
/// would start a build inside the build.
public final class BuiltLeme {
    private static final Path HOME = Path.of("target", "leme-home").toAbsolutePath();

    private static final AotCache CACHE = AotCache.sharedWithLauncher(LocalApiServer::train);

    private BuiltLeme() {}

    /// Lets this JVM find it.
    public static synchronized void install() {
        // The classes share their servers, so further calls plan no further starts.
        if (HOME.toString().equals(System.getProperty("leme.home"))) {
            return;
        }
        Path launcher = HOME.resolve("leme");
        CACHE.plan(1);
        try {
            Files.createDirectories(HOME);
            Files.writeString(
                    launcher,
                    """
                    #!/bin/sh
                    case $1 in
                      up) main=io.leme.launcher.LemeMain ;;
                      store) main=io.leme.store.StoreMain; shift ;;
                    esac
                    export LEME_LOG_LEVEL=DEBUG
                    exec '%s' %s '%s' $LEME_JAVA_OPTS $main "$@"
                    """
                            .formatted(
                                    Path.of(System.getProperty("java.home"), "bin", "java"),
                                    String.join(" ", ServerJvm.OPTIONS),
                                    String.join("' '", CACHE.options())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (!launcher.toFile().setExecutable(true)) {
            throw new IllegalStateException(launcher + " can't be made executable");
        }
        System.setProperty("leme.home", HOME.toString());
    }
}
