package io.leme.common.x509;

import static io.leme.common.x509.SampleChain.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.lang.reflect.Proxy;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.Test;

class ChainTrustManagerTest {
    @Test
    void aSessionThatCouldOutliveItsChainIsNotResumed() throws Exception {
        assertThat(callsOfSession("root days=2; leaf")).containsExactly("invalidate");
        assertThat(callsOfSession("root; leaf")).isEmpty();
    }

    @Test
    void aServerOfAnUnknownHostIsRefused() throws Exception {
        var chain = new SampleChain("root; leaf dns=a");
        X509Certificate[] presented = chain.presented.toArray(X509Certificate[]::new);
        SSLEngine anywhere = SSLContext.getDefault().createSSLEngine();

        assertThatExceptionOfType(CertificateException.class)
                .isThrownBy(() -> trusting(chain).checkServerTrusted(presented, "EC", anywhere))
                .withMessageContaining("is valid for a");
    }

    private static List<String> callsOfSession(String certificates) throws Exception {
        var chain = new SampleChain(certificates);
        List<String> calls = new ArrayList<>();
        var session =
                (SSLSession)
                        Proxy.newProxyInstance(
                                ChainTrustManagerTest.class.getClassLoader(),
                                new Class<?>[] {SSLSession.class},
                                (_, method, _) -> calls.add(method.getName()));
        trusting(chain).checkClient(chain.presented, Optional.of(session));
        return calls;
    }

    private static ChainTrustManager trusting(SampleChain chain) {
        return new ChainTrustManager(() -> new ChainVerifier(chain.roots), () -> NOW);
    }
}
