package io.leme.store.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HandshakeFailureLogTest {
    private static final String REJECTED = "rejected connection on client endpoint from ";

    private final IOException expired = new IOException("failed", new IOException("expired"));

    private final List<String> lines = new ArrayList<>();
    private long nanos;
    private final HandshakeFailureLog log =
            new HandshakeFailureLog(HandshakeFailureLog.Port.CLIENT, lines::add, () -> nanos);

    @Test
    void aClientIsLoggedOnceInAnIntervalWhicheverPortsItUses() {
        for (int port = 1; port <= 3; port++) {
            log.rejected(InetSocketAddress.createUnresolved("client", port), expired);
        }
        nanos += HandshakeFailureLog.INTERVAL.toNanos();
        log.rejected(InetSocketAddress.createUnresolved("client", 4), expired);

        assertThat(lines)
                .containsExactly(
                        REJECTED + "client/<unresolved>:1: expired",
                        REJECTED
                                + "client/<unresolved>:4: expired"
                                + " (2 earlier failures were not logged)");
    }

    @Test
    void manyPeersCauseFewLines() {
        for (int i = 0; i < 1000; i++) {
            log.failed("peer " + i, expired);
        }

        assertThat(lines).hasSize(HandshakeFailureLog.MAX_LINES);
    }

    @Test
    void aRequestWithoutTlsIsNotQuoted() {
        log.failed("peer", new IOException("not an SSL/TLS record: 474554202f"));

        assertThat(lines).singleElement().asString().endsWith(": not an SSL/TLS record");
    }

    @Test
    void aCauseIsOneShortLine() {
        log.failed("peer", new IOException("a\nb".repeat(1000)));

        assertThat(lines).singleElement().asString().doesNotContain("\n").hasSizeLessThan(500);
    }
}
