package io.leme.store.archive.bucket;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Set;
import javax.xml.stream.XMLStreamException;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.RetryableException;

/// Which failed requests to S3 are made again, and for how long. The SDK's own strategies count
/// attempts instead of time, and stop retrying when many requests fail, as under throttling.
///
/// @param callTimeout for a request with all its attempts
/// @param readTimeout ends an attempt that receives nothing
/// @param maxBackoff bounds the sum of the pauses of a request that is no part of a transfer
record S3RetryPolicy(Duration callTimeout, Duration readTimeout, Duration maxBackoff, Pause pause) {
    static final S3RetryPolicy DEFAULT =
            new S3RetryPolicy(
                    Duration.ofMinutes(2),
                    Duration.ofSeconds(20),
                    Duration.ofMinutes(2),
                    Thread::sleep);

    private static final Set<String> TRANSIENT_CODES =
            Set.of(
                    "BadDigest",
                    "IDPCommunicationError",
                    "IncompleteBody",
                    "InternalError",
                    "OperationAborted",
                    "RequestTimeout");

    /// Waits between two attempts.
    @FunctionalInterface
    interface Pause {
        void take(Duration length) throws InterruptedException;
    }

    /// For a caller that reports a failure and then tries again by itself.
    S3RetryPolicy failingFast() {
        return new S3RetryPolicy(callTimeout, readTimeout, Duration.ofSeconds(2), pause);
    }

    /// Doubles from 100 ms to 3.2 s.
    static Duration backoff(int earlierPauses) {
        return Duration.ofMillis(100L << Math.min(earlierPauses, 5));
    }

    static boolean isTransient(Throwable failure) {
        boolean broken = false;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof AwsServiceException answer) {
                return asksForRetry(answer);
            }
            if (cause instanceof CertificateException || cause instanceof FileSystemException) {
                return false;
            }
            broken |=
                    cause instanceof IOException
                            || cause instanceof XMLStreamException
                            || cause instanceof RetryableException;
        }
        return broken;
    }

    /// After an answer about a skewed clock, the SDK signs with the server's time.
    private static boolean asksForRetry(AwsServiceException answer) {
        int status = answer.statusCode();
        var details = answer.awsErrorDetails();
        return status == 408
                || (status >= 500 && status != 501)
                || answer.isThrottlingException()
                || answer.isClockSkewException()
                || (details != null
                        && TRANSIENT_CODES.contains(String.valueOf(details.errorCode())));
    }
}
