package io.leme.testbed.http;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import java.util.Arrays;

/// Version of HTTP that connections use.
public enum HttpProtocol {
    /// One request in flight on each connection.
    HTTP_1_1("1.1", ApplicationProtocolNames.HTTP_1_1),
    /// The version of Go's clients, such as kubelet and kubectl.
    HTTP_2("2", ApplicationProtocolNames.HTTP_2);

    private final String version;
    private final String alpnName;

    HttpProtocol(String version, String alpnName) {
        this.version = version;
        this.alpnName = alpnName;
    }

    /// @param version `1.1` or `2`
    public static HttpProtocol of(String version) {
        return Arrays.stream(values())
                .filter(each -> each.version.equals(version))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("--http is 1.1 or 2, not " + version));
    }

    /// Offers this protocol only.
    ApplicationProtocolConfig negotiation() {
        return new ApplicationProtocolConfig(
                Protocol.ALPN,
                SelectorFailureBehavior.NO_ADVERTISE,
                SelectedListenerFailureBehavior.ACCEPT,
                alpnName);
    }
}
