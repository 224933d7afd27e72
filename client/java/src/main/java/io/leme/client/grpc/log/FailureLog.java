package io.leme.client.grpc.log;

import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/// Logs a failure that would otherwise go unnoticed. In a program without a logging library SLF4J
/// drops everything, so the JDK's logger takes its place, which writes to standard error.
public final class FailureLog {
    private FailureLog() {}

    public static void error(Logger log, String text, Throwable failure) {
        log.error(text, failure);
        fallBack(log, System.Logger.Level.ERROR, text, failure);
    }

    public static void warn(Logger log, String text, Throwable failure) {
        log.warn(text, failure);
        fallBack(log, System.Logger.Level.WARNING, text, failure);
    }

    private static void fallBack(
            Logger log, System.Logger.Level level, String text, Throwable failure) {
        if (log instanceof NOPLogger) {
            System.getLogger("io.leme.client").log(level, text, failure);
        }
    }
}
