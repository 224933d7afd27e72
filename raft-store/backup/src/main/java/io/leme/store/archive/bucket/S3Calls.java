package io.leme.store.archive.bucket;

import io.leme.common.syntax.GoDuration;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

/// Makes the calls of one S3 client. Each ends within a time limit or at an interrupt, and fails
/// with an `IOException` that names the object. Thread-safe.
final class S3Calls implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(S3Calls.class);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /// About three seconds of pauses.
    private static final int SILENT_RETRIES = 5;

    private final S3Location location;
    private final S3Client client;
    private final S3RetryPolicy policy;

    /// One attempt of a call.
    @FunctionalInterface
    interface Exchange<T> {
        T with(S3Client s3) throws IOException;
    }

    /// @param environment has the credentials; without them, the SDK looks in its usual places
    S3Calls(S3Location location, Map<String, String> environment, S3RetryPolicy policy) {
        this.location = location;
        this.policy = policy;
        SdkHttpClient.Builder<?> http =
                UrlConnectionHttpClient.builder()
                        .connectionTimeout(CONNECT_TIMEOUT)
                        .socketTimeout(policy.readTimeout());
        // Many servers know neither AWS's trailing checksums nor its chunks, but all know MD5.
        S3ClientBuilder builder =
                S3Client.builder()
                        .region(Region.of(location.region()))
                        .credentialsProvider(credentials(environment, location.region(), http))
                        .forcePathStyle(location.pathStyle())
                        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                        .addPlugin(LegacyMd5Plugin.create())
                        .serviceConfiguration(
                                s3 -> s3.chunkedEncodingEnabled(false).expectContinueEnabled(false))
                        .overrideConfiguration(
                                all -> all.retryStrategy(AwsRetryStrategy.doNotRetry()))
                        .httpClientBuilder(http);
        location.endpoint().ifPresent(builder::endpointOverride);
        this.client = builder.build();
    }

    private static AwsCredentialsProvider credentials(
            Map<String, String> environment, String region, SdkHttpClient.Builder<?> http) {
        String id = environment.getOrDefault("AWS_ACCESS_KEY_ID", "").strip();
        String secret = environment.getOrDefault("AWS_SECRET_ACCESS_KEY", "").strip();
        String token = environment.getOrDefault("AWS_SESSION_TOKEN", "").strip();
        if (id.isEmpty() || secret.isEmpty()) {
            Optional<Path> file =
                    S3Location.first(environment, "AWS_WEB_IDENTITY_TOKEN_FILE").map(Path::of);
            return file.isPresent()
                    ? new WebIdentityCredentials(file.get(), environment, region, http)
                    : DefaultCredentialsProvider.builder().build();
        }
        return StaticCredentialsProvider.create(
                token.isEmpty()
                        ? AwsBasicCredentials.create(id, secret)
                        : AwsSessionCredentials.create(id, secret, token));
    }

    /// @param name of the object or folder, for errors
    <T> T call(String name, Exchange<T> exchange) throws IOException {
        return run(name, exchange, policy.maxBackoff());
    }

    /// A call that continues an upload or a download. It never fails fast, because all that was
    /// transferred would be lost.
    <T> T transfer(String name, Exchange<T> exchange) throws IOException {
        return run(name, exchange, policy.callTimeout());
    }

    /// Runs the call on a virtual thread, because only there an interrupt ends a blocked socket.
    private <T> T run(String name, Exchange<T> exchange, Duration maxBackoff) throws IOException {
        var problem = new AtomicReference<>("no answer");
        var task = new FutureTask<>(() -> repeat(name, exchange, maxBackoff, problem));
        Thread.ofVirtual().name("s3").start(task);
        try {
            return task.get(policy.callTimeout().toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(location + name + ": interrupted");
        } catch (TimeoutException late) {
            throw new IOException(
                    location + name + ": " + problem.get() + " within " + timeLimit(), late);
        } catch (ExecutionException failed) {
            throw failure(name, Objects.requireNonNullElse(failed.getCause(), failed));
        } finally {
            task.cancel(true);
        }
    }

    private <T> T repeat(
            String name, Exchange<T> exchange, Duration maxBackoff, AtomicReference<String> problem)
            throws IOException, InterruptedException {
        Duration left = maxBackoff;
        for (int retries = 0; ; retries++) {
            try {
                return exchange.with(client);
            } catch (IOException | RuntimeException failure) {
                if (!left.isPositive()
                        || !S3RetryPolicy.isTransient(failure)
                        || Thread.currentThread().isInterrupted()) {
                    throw failure;
                }
                problem.set(failure.getMessage() + "; no success");
                if (retries == SILENT_RETRIES) {
                    LOG.warn(
                            "{}{} is tried again for up to {}: {}",
                            location,
                            name,
                            timeLimit(),
                            failure.getMessage());
                }
            }
            Duration backoff = S3RetryPolicy.backoff(retries);
            policy.pause().take(backoff);
            left = left.minus(backoff);
        }
    }

    private String timeLimit() {
        return GoDuration.format(policy.callTimeout().toNanos());
    }

    private IOException failure(String name, Throwable cause) {
        return switch (cause) {
            case NoSuchKeyException _ -> new NoSuchFileException(location + name);
            case SdkException _ ->
                    new IOException(location + name + ": " + cause.getMessage(), cause);
            case Error error -> throw error;
            default -> new IOException(location + name + ": " + cause, cause);
        };
    }

    @Override
    public void close() {
        client.close();
    }
}
