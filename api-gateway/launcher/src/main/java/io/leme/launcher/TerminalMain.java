package io.leme.launcher;

import io.leme.common.time.LocalZone;
import io.leme.launcher.terminal.TerminalCommands;
import io.leme.launcher.terminal.text.Terminal;
import java.util.List;

/// The commands that are clients of a gateway or store, such as `leme log`. The system property
/// `leme.program` is the name by which they were called, if that is not `leme`.
public final class TerminalMain {
    private TerminalMain() {}

    public static void main(String[] arguments) {
        LocalZone.install();
        silenceLogs();
        String program = System.getProperty("leme.program", "leme");
        int code = TerminalCommands.run(program, List.of(arguments), Terminal.ofProcess());
        // An AOT cache records only one process, so its training names further command lines.
        for (String line : System.getProperty("leme.training", "").lines().toList()) {
            code |= TerminalCommands.run(program, List.of(line.split(" ")), Terminal.ofProcess());
        }
        System.exit(code);
    }

    static void silenceLogs() {
        // These commands log nothing, and setting up Logback would delay their start.
        System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
        System.setProperty("slf4j.internal.verbosity", "WARN");
        // gRPC and Netty would warn of each failed connection. This configuration adds no handler.
        System.setProperty("java.util.logging.config.class", Object.class.getName());
    }
}
