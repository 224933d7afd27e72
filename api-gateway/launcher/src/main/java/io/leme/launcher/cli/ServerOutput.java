package io.leme.launcher.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import java.io.PrintStream;
import org.slf4j.LoggerFactory;

/// Where a server prints what it does not log.
public record ServerOutput(PrintStream results, PrintStream progress) {
    /// Sets the level and the format of the process' log. With JSON, what is printed is logged.
    public static ServerOutput install(boolean json, boolean debug) {
        var logs = (LoggerContext) LoggerFactory.getILoggerFactory();
        if (debug) {
            logs.getLogger("io.leme").setLevel(Level.DEBUG);
        }
        if (!json) {
            return new ServerOutput(System.out, System.err);
        }
        Logger log = logs.getLogger(ServerOutput.class);
        JsonLog.install(logs, System.err);
        // Standard output stays as it is, because the audit log may be written there.
        System.setErr(JsonLog.lines(log::error));
        return new ServerOutput(JsonLog.lines(log::info), JsonLog.lines(log::info));
    }
}
