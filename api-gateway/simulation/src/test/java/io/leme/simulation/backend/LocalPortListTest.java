package io.leme.simulation.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.machinery.backend.ServiceBackend.LocalProgram;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalPortListTest {
    @Test
    void aTargetIsAPortOrALoopbackAddress() {
        assertThat(
                        LocalPortList.parse(
                                        "443=9443, web=http://127.0.0.2:80,81=https://[::1]:65535")
                                .programs())
                .isEqualTo(
                        Map.of(
                                "443",
                                at("127.0.0.1", 9443, true),
                                "web",
                                at("127.0.0.2", 80, false),
                                "81",
                                at("::1", 65_535, true)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "9443",
                "443=",
                "443=0",
                "443=65536",
                "443=1,443=2",
                "443=1,",
                "443=localhost:1",
                "443=192.0.2.1:1",
                "443=0.0.0.0:1",
                "443=[::]:1",
                "443=127.1:1",
                "443=127.0.0.1.example.org:1",
                "443=127.0.0.1@example.org:1",
                "443=[::ffff:192.0.2.1]:1",
                "443=127.0.0.1:1/path",
                "443=ftp://127.0.0.1:1"
            })
    void allElseIsRefused(String text) {
        assertThatThrownBy(() -> LocalPortList.parse(text))
                .isExactlyInstanceOf(IllegalArgumentException.class);
    }

    private static LocalProgram at(String address, int port, boolean tls) {
        return new LocalProgram(new InetSocketAddress(InetAddress.ofLiteral(address), port), tls);
    }
}
