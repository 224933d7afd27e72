package io.leme.launcher;

import io.leme.common.process.MemoryWatchdog;
import io.leme.common.process.StopSignals;
import io.leme.common.time.LocalZone;
import io.leme.launcher.cli.CommandRunner;
import io.leme.launcher.cli.EnvCommand;
import io.leme.launcher.cli.UpCommand;
import io.leme.store.base.StoreBudget;
import java.util.List;

/// `leme up` and `leme env`.
public final class LemeMain {
    private LemeMain() {}

    public static void main(String[] arguments) {
        LocalZone.install();
        StopSignals.exitWithZero();
        System.setProperty(StoreBudget.SHARED_HEAP, "true");
        MemoryWatchdog.start();
        List<String> words = List.of(arguments);
        String command = words.isEmpty() ? "" : words.getFirst();
        List<String> rest = words.isEmpty() ? words : words.subList(1, words.size());
        int code =
                switch (command) {
                    case "up" ->
                            new CommandRunner("leme up", System.err)
                                    .run(new UpCommand(System.out, System.err), rest);
                    case "env" ->
                            new CommandRunner("leme env", System.err)
                                    .run(new EnvCommand(System.out), rest);
                    default -> {
                        System.err.println("leme: the commands are up and env");
                        yield CommandRunner.USAGE_ERROR;
                    }
                };
        if (code != CommandRunner.DONE) {
            System.exit(code);
        }
    }
}
