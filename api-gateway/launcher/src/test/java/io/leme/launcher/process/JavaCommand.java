package io.leme.launcher.process;

import io.leme.fixtures.AotCache;
import io.leme.fixtures.ServerJvm;
import io.leme.testbed.cluster.LocalApiServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The command that starts a main class as a process, with the class path of this test run.
public final class JavaCommand {
    private static final AotCache CACHE = new AotCache(LocalApiServer::train);

    private JavaCommand() {}

    public static List<String> of(Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ServerJvm.OPTIONS);
        CACHE.plan(1);
        command.addAll(CACHE.options());
        command.add(main.getName());
        command.addAll(List.of(arguments));
        return command;
    }
}
