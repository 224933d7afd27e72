package io.leme.gateway.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Only parses URLs and builds requests.
class HttpUrlTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    HTTPS://a_b.test. | https://a_b.test./?t=1
                    https://u:p@h.test:8//a/./b/../c/?q#f | https://h.test:8/a/c?t=1
                    https://[fe80::1%25lo]:8/a%2Fb c | https://[fe80::1]:8/a%2Fb%20c?t=1
                    https://b\u00fccher.test:/\u00e4 | https://xn--bcher-kva.test/%C3%A4?t=1
                    """)
    void aServerIsCalledAsByClientGo(String server, String called) {
        assertThat(HttpUrl.parse(server).forRequest("t=1")).hasToString(called);
    }

    @Test
    void aPasswordIsDecoded() {
        assertThat(HttpUrl.parse("https://a%40b:c:d@e+%2F@h.test").user())
                .contains(new HttpUrl.UserInfo("a@b", "c:d@e+/"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "u:secret@h",
                "https://u:secret%@h",
                "https://u:secret/x@h",
                "https://u:secret@h:65536",
                "https://u:secret@h/\r\n",
                "https://u:secret@"
            })
    void noErrorQuotesTheUrl(String text) {
        assertThatThrownBy(() -> HttpUrl.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    c/ | https://h.test/a/c/ | Basic YTpi
                    ../../c/..?x | https://h.test/?x | Basic YTpi
                    ?x | https://h.test/a/b?x | Basic YTpi
                    //h.test:8/c | https://h.test:8/c | Bearer t
                    https://s.H.test | https://s.H.test/ | Bearer t
                    https://oh.test/ | https://oh.test/ |
                    http://h.test/ | http://h.test/ |
                    """)
    void credentialsStayWithTheirHost(String location, String next, String sent) {
        var first =
                OutboundRequest.get(
                                HttpUrl.parse("https://a:b@h.test/a/b?q"),
                                DialOptions.trusting(List.of()))
                        .with("authorization", "Bearer t");

        OutboundRequest second = first.redirected(first.url().resolve(location), true, first);

        assertThat(second.url()).hasToString(next);
        assertThat(second.sentFields())
                .filteredOn(each -> each.getKey().equals("authorization"))
                .map(Map.Entry::getValue)
                .isEqualTo(Stream.ofNullable(sent).toList());
    }
}
