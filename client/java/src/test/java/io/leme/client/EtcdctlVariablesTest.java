package io.leme.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.leme.client.config.Endpoint;
import io.leme.client.config.UserPassword;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EtcdctlVariablesTest {
    @Test
    void endpointsAreSeparatedByCommas() {
        var variables = new EtcdctlVariables(Map.of("ETCDCTL_ENDPOINTS", "a:1, https://b:2,a:1"));

        assertThat(variables.endpoints())
                .contains(List.of(Endpoint.parse("a:1"), Endpoint.parse("https://b:2")));
        assertThat(variables.tls()).isEmpty();
        assertThat(variables.user()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"a:b:c, '', a, b:c", "a:b, c, a:b, c"})
    void aColonEndsTheNameUnlessThePasswordHasItsOwnVariable(
            String user, String password, String expectedName, String expectedPassword) {
        var variables =
                new EtcdctlVariables(Map.of("ETCDCTL_USER", user, "ETCDCTL_PASSWORD", password));

        assertThat(variables.user()).contains(new UserPassword(expectedName, expectedPassword));
    }

    @ParameterizedTest
    @CsvSource({
        "ETCDCTL_ENDPOINTS, ''",
        "ETCDCTL_ENDPOINTS, ftp://a",
        "ETCDCTL_CERT, a.crt",
        "ETCDCTL_KEY, a.key",
        "ETCDCTL_USER, alice"
    })
    void anErrorNamesItsVariable(String name, String value) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LemeClient.builder().environment(Map.of(name, value)).build())
                .withMessageContaining(name);
    }
}
