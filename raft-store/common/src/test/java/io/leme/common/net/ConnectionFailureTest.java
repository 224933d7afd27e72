package io.leme.common.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionFailureTest {
    @ParameterizedTest
    @CsvSource({
        "not an SSL/TLS record: 00001204, this port does not serve TLS; use http://",
        "fatal alert: bad_certificate, the server requires a client certificate that it trusts",
        "Connection refused: /127.0.0.1:1, connection refused",
        "Connection reset by peer, the server closed the connection",
        "EOF, the server closed the connection",
        "context deadline exceeded, no answer in time",
        "http: server gave HTTP response to HTTPS client, this port does not serve TLS; use http://",
        "'Disk on fire\nChannel Pipeline: []', Disk on fire",
        ", the connection failed"
    })
    void putsTheInnermostCauseIntoPlainWords(String message, String words) {
        var failure = new IOException("io exception", new IOException(message));

        assertThat(ConnectionFailure.describe(failure)).isEqualTo(words);
    }

    @Test
    void tellsApartTheFailuresForWhichTheJdkHasNoMessage() {
        assertThat(
                        ConnectionFailure.describe(
                                new ConnectException().initCause(new ClosedChannelException())))
                .isEqualTo("connection refused");
        assertThat(
                        ConnectionFailure.describe(
                                new ConnectException().initCause(new UnresolvedAddressException())))
                .isEqualTo("the host name is unknown");
    }
}
