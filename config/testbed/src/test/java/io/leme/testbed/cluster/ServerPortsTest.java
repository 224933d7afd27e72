package io.leme.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServerPortsTest {
    private static final int FIRST_EPHEMERAL_PORT_OF_LINUX = 32_768;

    @Test
    void membersGetDifferentPortsThatNoOutgoingConnectionTakes() throws IOException {
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            var member = MemberAddress.free("m" + i, "http");
            ports.add(member.clientUrl().getPort());
            ports.add(member.peerUrl().getPort());
        }

        assertThat(ports)
                .doesNotHaveDuplicates()
                .allMatch(port -> port < FIRST_EPHEMERAL_PORT_OF_LINUX);
    }

    @Test
    void portInUseIsLeftOutWhenPortsAreGivenAgain() throws IOException {
        List<Integer> ports = new ArrayList<>();
        try (var server =
                new ServerSocket(ServerPorts.next(), 1, InetAddress.getLoopbackAddress())) {
            for (int i = 0; i < 1200; i++) {
                ports.add(ServerPorts.next());
            }

            assertThat(ports).doesNotContain(server.getLocalPort());
        }
    }

    @Test
    void anotherFailureIsNotTakenForAPortInUse() {
        ServerPorts.PortAttempt failing =
                _ -> {
                    throw new IOException("Too many open files");
                };

        assertThatIOException()
                .isThrownBy(() -> ServerPorts.listenOnFirstFree(2, failing))
                .withMessage("Too many open files");
    }
}
