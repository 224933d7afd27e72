package io.leme.store.archive.bucket;

import java.nio.file.Path;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.StsClientBuilder;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;

/// The credentials that STS gives for the token in a file, as in a pod of EKS. They are renewed
/// before they expire, with the token that the file has then.
///
/// The SDK's default chain is no substitute: while STS fails, it goes on to the role of the node.
final class WebIdentityCredentials implements AwsCredentialsProvider, AutoCloseable {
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
                S3Location.first(environment, "AWS_REGION", "AWS_DEFAULT_REGION").orElse(region);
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
