package io.leme.gateway.server;

import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.workqueue.ExponentialBackoff;
import io.leme.machinery.workqueue.PeriodicTask;
import io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Repeats an operation with growing pauses, without a time limit, until the store is available:
/// the store may start later than the gateway, or need long to load its data. The reason is logged
/// after a few seconds, and when it changes. Failures that a retry can't fix are thrown at once.
final class StoreRetry {
    private static final Logger LOG = LoggerFactory.getLogger(StoreRetry.class);
    private static final ExponentialBackoff PAUSES =
            new ExponentialBackoff(Duration.ofMillis(50), Duration.ofSeconds(2));
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(3);

    private final String store;

    /// @param store endpoints, for the log
    StoreRetry(String store) {
        this.store = store;
    }

    /// @param attempt throws [StoreException] or [ApiException] when it fails
    void untilDone(Runnable attempt) throws InterruptedException {
        var reason = new AtomicReference<>("it has not answered yet");
        var logged = new AtomicReference<>("");
        PeriodicTask.Task logReason =
                () -> {
                    String now = reason.get();
                    if (!Objects.equals(logged.getAndSet(now), now)) {
                        LOG.info("Waiting for the store at {}: {}", store, now);
                    }
                };
        try (var _ = PeriodicTask.start("store-wait", LOG_INTERVAL, logReason)) {
            for (int attempts = 1; ; attempts++) {
                try {
                    attempt.run();
                    return;
                } catch (StoreException | ApiException failure) {
                    if (!isRetryable(failure)) {
                        throw failure;
                    }
                    reason.set(text(failure));
                }
                Thread.sleep(PAUSES.after(attempts));
            }
        }
    }

    /// The message of a failure, without the client's codes.
    static String text(Exception failure) {
        return failure instanceof StoreException known
                ? known.text()
                : String.valueOf(failure.getMessage());
    }

    /// Whether the store could not be reached, or has no leader.
    static boolean isOutage(Throwable failure) {
        return causes(failure)
                .anyMatch(each ->
                        each instanceof StoreException known
                                && (known.code() == ErrorCode.UNAVAILABLE
                                        || known.code() == ErrorCode.DEADLINE_EXCEEDED));
    }

    /// Whether a retry may succeed.
    static boolean isRetryable(Throwable failure) {
        return causes(failure)
                        .filter(StoreException.class::isInstance)
                        .map(StoreException.class::cast)
                        .findFirst()
                        .filter(StoreRetry::isTemporary)
                        .isPresent()
                && causes(failure).noneMatch(StoreRetry::isRefusal);
    }

    /// A learner counts as temporary, because it may be promoted.
    private static boolean isTemporary(StoreException failure) {
        return failure.family() == ErrorFamily.NOT_NOW
                || failure.family() == ErrorFamily.UNKNOWN_OUTCOME
                || failure.is(ErrorReason.LEARNER);
    }

    /// Whether one side does not trust the other, or the store does not speak TLS. A connection
    /// that breaks during the handshake is no proof of either, nor is the alert `internal_error`.
    private static boolean isRefusal(Throwable cause) {
        String text = String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT);
        return cause instanceof CertificateException
                || cause instanceof NotSslRecordException
                || (cause instanceof SSLException
                        && text.contains("alert")
                        && !text.contains("internal_error"));
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, each -> each != null, Throwable::getCause);
    }
}
