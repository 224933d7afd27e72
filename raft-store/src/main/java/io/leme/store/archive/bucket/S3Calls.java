package io.leme.store.archive.bucket;

import io.leme.common.syntax.GoDuration;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

/// Makes the calls of one S3 client. Each ends within a time limit or at an interrupt, and fails
/// with an `IOException` that names the object. The SDK repeats a call that may succeed later.
final class S3Calls implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(20);

    private final S3Location location;
    private final S3Client client;
    private final Duration callTimeout;

    /// @param environment has the credentials; without them, the SDK looks in its usual places
    /// @param callTimeout for a call with all its attempts, but without the body of its response
    S3Calls(S3Location location, Map<String, String> environment, Duration callTimeout) {
        this.location = location;
        this.callTimeout = callTimeout;
        // Many servers know neither AWS's trailing checksums nor its chunks, but all know MD5.
        S3ClientBuilder builder =
                S3Client.builder()
                        .region(Region.of(location.region()))
                        .credentialsProvider(credentials(environment))
                        .forcePathStyle(location.pathStyle())
                        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                        .addPlugin(LegacyMd5Plugin.create())
                        .serviceConfiguration(
                                s3 -> s3.chunkedEncodingEnabled(false).expectContinueEnabled(false))
                        .httpClientBuilder(
                                UrlConnectionHttpClient.builder()
                                        .connectionTimeout(CONNECT_TIMEOUT)
                                        .socketTimeout(READ_TIMEOUT));
        location.endpoint().ifPresent(builder::endpointOverride);
        this.client = builder.build();
    }

    private static AwsCredentialsProvider credentials(Map<String, String> environment) {
        String id = environment.getOrDefault("AWS_ACCESS_KEY_ID", "").strip();
        String secret = environment.getOrDefault("AWS_SECRET_ACCESS_KEY", "").strip();
        String token = environment.getOrDefault("AWS_SESSION_TOKEN", "").strip();
        if (id.isEmpty() || secret.isEmpty()) {
            return DefaultCredentialsProvider.builder().build();
        }
        return StaticCredentialsProvider.create(
                token.isEmpty()
                        ? AwsBasicCredentials.create(id, secret)
                        : AwsSessionCredentials.create(id, secret, token));
    }

    /// Runs the call on a virtual thread, because only there an interrupt ends a blocked socket.
    ///
    /// @param name of the object or folder, for errors
    <T> T call(String name, Function<S3Client, T> call) throws IOException {
        var task = new FutureTask<>(() -> call.apply(client));
        Thread.ofVirtual().name("s3").start(task);
        try {
            return task.get(callTimeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(location + name + ": interrupted");
        } catch (TimeoutException late) {
            throw new IOException(
                    location
                            + name
                            + ": no answer within "
                            + GoDuration.format(callTimeout.toNanos()),
                    late);
        } catch (ExecutionException failed) {
            throw failure(name, Objects.requireNonNullElse(failed.getCause(), failed));
        } finally {
            task.cancel(true);
        }
    }

    IOException failure(String name, Throwable cause) {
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
