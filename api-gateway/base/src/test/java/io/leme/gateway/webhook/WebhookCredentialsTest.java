package io.leme.gateway.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.outbound.HttpUrl;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebhookCredentialsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a.b.svc                | 443  | * a.b.svc *.svc:443 a.b.svc:443 | a.b.svc:443
                    a.b.svc                | -1   | * a.b.svc *.svc:443             | *.svc:443
                    a.b.svc                | 443  | * *.svc *.b.svc                 | *.b.svc
                    a.b.svc                | 8443 | * a.b.svc *.svc a.b.svc:443     | *
                    a.b.svc                | 8443 | b.svc:8443 *b.svc:8443          | current
                    b.svc                  | 443  | *.b.svc                         | current
                    [::1]                  | 443  | * ::1                           | ::1
                    kubernetes.default.svc | 443  | * *.svc                         | ''
                    """)
    void theLongestNameWithAPortComesFirst(String host, int port, String names, String chosen)
            throws IOException {
        var credentials =
                new WebhookCredentials(
                        Stream.of(names.split(" "))
                                .collect(
                                        Collectors.toMap(
                                                name -> name, WebhookCredentialsTest::user)),
                        user("current"));

        assertThat(credentials.of(host, port).authorization().value()).isEqualTo(chosen);
    }

    @Test
    void nothingIsSentWithoutTls() throws IOException {
        var connections =
                new WebhookConnections(
                        new NoServices(), new WebhookCredentials(Map.of(), user("all")));

        assertThat(connections.user(HttpUrl.parse("https://a.example/x")).authorization().value())
                .isEqualTo("all");
        assertThat(connections.user(HttpUrl.parse("http://a.example/x")))
                .isSameAs(WebhookUser.ANONYMOUS);
    }

    private static WebhookUser user(String header) {
        return new WebhookUser(Optional::empty, () -> header);
    }
}
