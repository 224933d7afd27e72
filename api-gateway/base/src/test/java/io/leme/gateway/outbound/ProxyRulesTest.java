package io.leme.gateway.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Only chooses proxies, and connects to nothing.
class ProxyRulesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    '' | a.test. | true
                    '' | localhost:8 | false
                    '' | 127.1.2.3 | false
                    '' | [::1] | false
                    * | a.test | false
                    ..x, A.test | a.TEST | false
                    a.test | b.a.test | false
                    a.test | ba.test | true
                    .a.test | a.test | true
                    *.a.test | b.a.test | false
                    a.test:443 | a.test | false
                    a.test:8,:443 | a.test | true
                    192.0.2.9/24 | 192.0.2.1 | false
                    192.0.2.0/31,2.2,::/0 | 192.0.2.2 | true
                    2001:db8::/32 | [2001:db8::1] | false
                    2001:db8:0::1 | [2001:db8::1]:8 | false
                    [2001:db8::1]:8 | [2001:db8::1]:8 | false
                    """)
    void hostsAreExemptAsInGo(String exempt, String host, boolean proxied) {
        var rules = new ProxyRules(Map.of("HTTPS_PROXY", "p.test:1", "no_proxy", exempt));

        assertThat(rules.proxyFor(HttpUrl.parse("https://" + host), Optional.empty()).isPresent())
                .isEqualTo(proxied);
    }

    @ParameterizedTest
    @CsvSource({
        "'',192.0.2.1,true",
        "'',127.0.0.1,false",
        ".svc,192.0.2.1,false",
        "192.0.2.0/24,192.0.2.1,false"
    })
    void aServiceIsExemptByItsNameOrItsAddress(String exempt, String ip, boolean proxied) {
        var rules = new ProxyRules(Map.of("HTTPS_PROXY", "p.test:1", "NO_PROXY", exempt));
        var address = Optional.of(new InetSocketAddress(InetAddress.ofLiteral(ip), 443));

        assertThat(rules.proxyFor(HttpUrl.parse("https://a.b.svc"), address).isPresent())
                .isEqualTo(proxied);
    }

    @Test
    void eachSchemeHasItsVariableAndAWrongOneIsIgnored() {
        var rules =
                new ProxyRules(
                        Map.of(
                                "HTTP_PROXY",
                                "a.test",
                                "http_proxy",
                                "b.test",
                                "HTTPS_PROXY",
                                "% %"));

        assertThat(rules.proxyFor(HttpUrl.parse("http://h.test"), Optional.empty()))
                .contains(HttpUrl.parse("http://a.test"));
        assertThat(rules.proxyFor(HttpUrl.parse("https://h.test"), Optional.empty())).isEmpty();
    }
}
