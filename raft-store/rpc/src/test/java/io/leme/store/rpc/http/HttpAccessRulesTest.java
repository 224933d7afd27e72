package io.leme.store.rpc.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpAccessRulesTest {
    private static final HttpAccessRules DEFAULT =
            new HttpAccessRules(true, Set.of(), Set.of(), Set.of("store.example.com", "node1"));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    200 | localhost:2379 | Accept | */*
                    200 | 10.0.0.1:2381 | Accept-Language | en
                    200 | [::1] | Accept-Language | en
                    200 | Store.Example.com:2379 | Accept-Language | en
                    200 | localhost:2379 | Origin | http://localhost:2379
                    200 | '' | Accept | */*
                    200 | etcd:2379 | Accept | */*
                    200 | store.prod.svc.cluster.local | Accept | */*
                    403 | localhost:2379 | Origin | https://other.example
                    403 | localhost:2379 | Origin | http://localhost:8080
                    403 | localhost:2379 | Origin | null
                    421 | other.example:2379 | Accept | */*
                    421 | other.example:2379 | Origin | http://other.example:2379
                    421 | localhost.other.example | Accept | */*
                    421 | 127.0.0.1.other.example | Accept | */*
                    421 | node1.other.example | Origin | http://node1.other.example
                    421 | other.local | Accept-Language | en
                    """)
    void programsAreServedAndPagesOfOtherSitesAreNot(
            int status, String host, String header, String value) {
        assertThat(status(DEFAULT, false, host, header, value)).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({
        "200, Accept, */*",
        "421, Accept-Language, en",
        "421, Origin, http://alias.example"
    })
    void aProgramOnAnotherMachineMayUseAnyName(int status, String header, String value) {
        HttpHeaders headers =
                new DefaultHttpHeaders().set("Host", "alias.example").set(header, value);

        assertThat(status(DEFAULT, false, headers, "10.0.0.7")).isEqualTo(status);
    }

    @Test
    void tlsAllowsAnyHostButNoOtherOrigin() {
        assertThat(status(DEFAULT, true, "other.example", "Accept", "*/*")).isEqualTo(200);
        assertThat(status(DEFAULT, true, "localhost", "Origin", "https://a.example"))
                .isEqualTo(403);
    }

    @Test
    void onlyAStarOpensTheStoreToAllPages() {
        var open = new HttpAccessRules(true, Set.of("*"), Set.of("*"), Set.of());

        assertThat(status(open, false, "a.example", "Origin", "https://b.example")).isEqualTo(200);
        assertThat(open.corsHeaders("https://b.example"))
                .containsEntry("access-control-allow-origin", "*");
        assertThat(DEFAULT.corsHeaders("https://b.example")).containsOnlyKeys("vary");
    }

    private static int status(
            HttpAccessRules rules, boolean secure, String host, String header, String value) {
        HttpHeaders headers = new DefaultHttpHeaders().set("Host", host).set(header, value);
        return status(rules, secure, headers, "127.0.0.1");
    }

    private static int status(
            HttpAccessRules rules, boolean secure, HttpHeaders headers, String caller) {
        var request =
                new ReceivedRequest(
                        "POST", "/", headers, secure, Optional.empty(), caller, ByteString.EMPTY);
        return rules.refusal(request).map(reply -> reply.status().code()).orElse(200);
    }
}
