package io.leme.store.archive.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class S3LocationTest {
    private static final Map<String, String> ENVIRONMENT =
            Map.of("AWS_ENDPOINT_URL", "http://127.0.0.1:1", "AWS_DEFAULT_REGION", "eu-west-1");

    @Test
    void theQueryGoesBeforeTheEnvironment() {
        String url =
                "s3://b/p/q/?endpoint=http%3A//127.0.0.1:2&region=r&path-style=false&part-mib=16";

        assertThat(S3Location.parse(url, ENVIRONMENT))
                .isEqualTo(new S3Location("b", "p/q/", endpoint(2), "r", false, 16 << 20));
        assertThat(S3Location.parse("s3://b", ENVIRONMENT))
                .isEqualTo(new S3Location("b", "", endpoint(1), "eu-west-1", true, 8 << 20));
    }

    @ParameterizedTest
    @CsvSource({
        "s3://b/p, the region is unknown",
        "s3:///p, expected s3://BUCKET/PREFIX",
        "s3://id:hush@b/p, credentials into AWS_ACCESS_KEY_ID",
        "s3://b/p?secret=hush, the query has \"secret\"",
        "s3://b/p?endpoint=hush, the endpoint is not http",
        "s3://b/hush p, the URL is malformed",
        "s3://b/p?region=r&part-mib=4, part-mib is not a number from 5 to 512",
        "s3://b/p?region=r&path-style=hush, path-style is not true or false"
    })
    void saysWhatIsWrongWithoutQuotingValues(String url, String problem) {
        assertThatThrownBy(() -> S3Location.parse(url, Map.of()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(problem)
                .hasMessageNotContaining("hush");
    }

    private static Optional<URI> endpoint(int port) {
        return Optional.of(URI.create("http://127.0.0.1:" + port));
    }
}
