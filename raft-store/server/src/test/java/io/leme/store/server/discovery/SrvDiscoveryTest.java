package io.leme.store.server.discovery;

import static io.leme.store.config.SettingsFixture.parse;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.leme.store.config.DiscoverySettings;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.StoreSettings;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Discovery by a DNS server on loopback, whose records all have the target `localhost`.
class SrvDiscoveryTest {
    private static final Map<String, List<Integer>> PORTS =
            Map.of(
                    "_etcd-server._tcp.leme.test", List.of(3, 1, 2),
                    "_etcd-server-ssl-events._tcp.leme.test", List.of(4));
    private static final int HEADER_BYTES = 12;

    @AutoClose private DatagramSocket dns;

    @BeforeEach
    void start() throws IOException {
        dns = new DatagramSocket(0, InetAddress.ofLiteral("127.0.0.1"));
        Thread.ofPlatform().daemon().start(this::serve);
    }

    @Test
    void membersGetTheIdsThatTheSameInitialClusterGives() throws IOException {
        StoreSettings listed =
                parse(
                        "--initial-advertise-peer-urls=http://localhost:2",
                        "--initial-cluster=a=http://localhost:1,default=http://localhost:2,"
                                + "c=http://localhost:3");

        StoreSettings found = discover("http://127.0.0.1:2", "");

        assertThat(found.member().id()).isEqualTo(listed.member().id());
        assertThat(found.member().urls()).isEqualTo(listed.member().urls());
        assertThat(found.cluster().clusterId()).isEqualTo(listed.cluster().clusterId());
    }

    @Test
    void aNameSelectsOtherRecords() throws IOException {
        assertThat(discover("https://localhost:4", "events").cluster().members()).hasSize(1);
    }

    @Test
    void aMemberWithoutARecordFoundsNoCluster() {
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() -> discover("http://localhost:9", ""))
                .withMessageContaining("cannot find local member \"default\"");
        assertThatIOException()
                .isThrownBy(() -> discover("http://localhost:1", "none"))
                .withMessageContaining("no SRV records for _etcd-server-ssl-none._tcp.leme.test");
    }

    private StoreSettings discover(String url, String service) throws IOException {
        StoreSettings settings =
                parse(
                        "--discovery-srv=leme.test",
                        "--discovery-srv-name=" + service,
                        "--initial-advertise-peer-urls=" + url);
        return settings.discovered(
                new SrvDiscovery("dns://127.0.0.1:" + dns.getLocalPort())
                        .initialCluster(
                                (DiscoverySettings.Dns) settings.discovery().orElseThrow(),
                                settings.member().name(),
                                settings.member().urls().peer()));
    }

    private void serve() {
        try {
            while (true) {
                DatagramPacket packet = new DatagramPacket(new byte[512], 512);
                dns.receive(packet);
                packet.setLength(answer(ByteBuffer.wrap(packet.getData())));
                dns.send(packet);
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    /// Turns a query into its response (RFC 1035, RFC 2782), and returns the length.
    private static int answer(ByteBuffer message) {
        List<String> labels = new ArrayList<>();
        message.position(HEADER_BYTES);
        for (int length = message.get(); length > 0; length = message.get()) {
            byte[] label = new byte[length];
            message.get(label);
            labels.add(new String(label, US_ASCII));
        }
        message.position(message.position() + Integer.BYTES);
        List<Integer> ports = PORTS.getOrDefault(String.join(".", labels), List.of());
        message.putShort(2, (short) (ports.isEmpty() ? 0x8183 : 0x8180));
        message.putShort(6, (short) ports.size()).putInt(8, 0);
        byte[] target = "\11localhost\0".getBytes(US_ASCII);
        for (int port : ports) {
            // The name of the question, SRV and IN, the TTL, the length, priority and weight.
            message.putShort((short) 0xC00C).putInt(0x0021_0001).putInt(0);
            message.putShort((short) (6 + target.length)).putInt(0);
            message.putShort((short) port).put(target);
        }
        return message.position();
    }
}
