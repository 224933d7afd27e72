package io.leme.gateway.http.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.net.SocketTimeoutException;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

class BackendFailureTest {
    /// A kubelet sends this alert while its serving certificate waits for approval.
    @Test
    void anAlertHasTheWordsOfKubernetes() {
        var alert = new SSLException("(internal_error) Received fatal alert: internal_error");

        assertThat(BackendFailure.describe(alert)).isEqualTo("remote error: tls: internal error");
    }

    @Test
    void aKubeletThatIsDownIsDescribedWithoutTheNameOfAClass() {
        assertThat(BackendFailure.describe(new ConnectException("Connection refused")))
                .isEqualTo("connect: connection refused");
        assertThat(BackendFailure.describe(new SocketTimeoutException("Connect timed out")))
                .isEqualTo("i/o timeout");
    }
}
