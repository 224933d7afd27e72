package io.leme.launcher;

import io.leme.common.time.LocalZone;
import io.leme.launcher.terminal.TerminalCommands;
import io.leme.launcher.terminal.text.Terminal;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.concurrent.FutureTask;

/// The commands that are clients of a gateway or store, such as `leme log`. The system property
/// `leme.program` is the name by which they were called, if that is not `leme`.
public final class TerminalMain {
    private TerminalMain() {}

    public static void main(String[] arguments) {
        silenceLogs();
        // A command with this flag calls a store, which may have no TLS.
        if (!List.of(arguments).contains("--endpoints")) {
            Thread.ofPlatform().daemon().start(new FutureTask<>(TerminalMain::prepareCurve));
        }
        LocalZone.install();
        String program = System.getProperty("leme.program", "leme");
        int code = TerminalCommands.run(program, List.of(arguments), Terminal.ofProcess());
        // An AOT cache records only one process, so its training names further command lines.
        for (String line : System.getProperty("leme.training", "").lines().toList()) {
            code |= TerminalCommands.run(program, List.of(line.split(" ")), Terminal.ofProcess());
        }
        System.exit(code);
    }

    /// The JDK spends 60 ms on a table at its first use of the curve P-256, which the check of a
    /// gateway's certificate would wait for.
    private static KeyPair prepareCurve() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        return generator.generateKeyPair();
    }

    static void silenceLogs() {
        // These commands log nothing, and setting up Logback would delay their start.
        System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
        System.setProperty("slf4j.internal.verbosity", "WARN");
        // gRPC and Netty would warn of each failed connection. This configuration adds no handler.
        System.setProperty("java.util.logging.config.class", Object.class.getName());
    }
}
