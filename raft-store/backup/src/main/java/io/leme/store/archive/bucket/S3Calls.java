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
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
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
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.StsClientBuilder;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;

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
        // Many servers lack AWS's trailing checksums and chunked encoding, but all support MD5.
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

    /// The credentials that STS gives for the token in a file, as in a pod of EKS. They are renewed
    /// before they expire, with the token that the file has then.
    ///
    /// The SDK's default chain is no substitute: while STS fails, it goes on to the role of the
    /// node.
    private static final class WebIdentityCredentials
            implements AwsCredentialsProvider, AutoCloseable {
        private final StsClient sts;
        private final StsWebIdentityTokenFileCredentialsProvider sessions;

        /// @param region for an environment that names none
        /// @throws IllegalArgumentException when a variable is missing or malformed
        WebIdentityCredentials(
                Path token,
                Map<String, String> environment,
                String region,
                SdkHttpClient.Builder<?> http) {
            String role =
                    S3Location.first(environment, "AWS_ROLE_ARN")
                            .orElseThrow(() ->
                                    new IllegalArgumentException(
                                            "AWS_WEB_IDENTITY_TOKEN_FILE needs AWS_ROLE_ARN"));
            String session = S3Location.first(environment, "AWS_ROLE_SESSION_NAME").orElse("leme");
            String ownRegion =
                    S3Location.first(environment, "AWS_REGION", "AWS_DEFAULT_REGION")
                            .orElse(region);
            StsClientBuilder builder =
                    StsClient.builder()
                            .region(Region.of(ownRegion))
                            .credentialsProvider(AnonymousCredentialsProvider.create())
                            .overrideConfiguration(
                                    all -> all.retryStrategy(AwsRetryStrategy.doNotRetry()))
                            .httpClientBuilder(http);
            S3Location.first(environment, "AWS_ENDPOINT_URL_STS", "AWS_ENDPOINT_URL")
                    .map(S3Location::endpoint)
                    .ifPresent(builder::endpointOverride);
            this.sts = builder.build();
            this.sessions =
                    StsWebIdentityTokenFileCredentialsProvider.builder()
                            .stsClient(sts)
                            .roleArn(role)
                            .roleSessionName(session)
                            .webIdentityTokenFile(token)
                            .build();
        }

        @Override
        public AwsCredentials resolveCredentials() {
            return sessions.resolveCredentials();
        }

        @Override
        public void close() {
            sessions.close();
            sts.close();
        }
    }
}
