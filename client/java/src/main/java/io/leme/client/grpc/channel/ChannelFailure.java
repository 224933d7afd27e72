package io.leme.client.grpc.channel;

import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/// Says in one sentence why a connection has failed. gRPC, the JDK and BoringSSL tell many of the
/// reasons apart by their texts alone.
///
/// @param causes the chain of exceptions, outermost first
record ChannelFailure(String description, List<Throwable> causes, EndpointChannel member) {
    private static final Pattern ENDED_BY_PEER =
            Pattern.compile(
                    "Network closed|channel closed|Connection closed|http2 exception"
                            + "|Connection reset|Subchannel shutdown"
                            + "|Broken pipe|ClosedChannel|end-of-stream|GOAWAY");
    private static final Pattern DEADLINE = Pattern.compile("(CallOptions|Context) deadline");
    private static final Pattern ALERT = Pattern.compile("(?i)alert(?:: |_)(\\w+)");
    private static final Pattern WRONG_NAME =
            Pattern.compile("No subject alternative|No name matching");
    private static final Pattern UNKNOWN_AUTHORITY =
            Pattern.compile(
                    "unknown authority|valid certification path|trust anchors"
                            + "|signature check failed");

    /// Empty if the connection is not what has failed.
    Optional<String> sentence() {
        if (causes.isEmpty() && description.startsWith("etcdserver:")) {
            return Optional.empty();
        }
        if (DEADLINE.matcher(description).find()) {
            return Optional.of(member + " did not answer in time");
        }
        if (description.startsWith("Keepalive failed")) {
            return Optional.of(member + " has stopped answering");
        }
        return networkReason()
                .or(this::tlsReason)
                .or(this::otherReason)
                .map(reason -> "the connection to " + member + " failed: " + reason);
    }

    private Optional<String> networkReason() {
        if (has(UnknownHostException.class)) {
            return Optional.of("the host name is unknown");
        }
        if (has(ConnectTimeoutException.class) || has(SslHandshakeTimeoutException.class)) {
            return Optional.of("it timed out");
        }
        return texts().contains("Connection refused")
                ? Optional.of("it was refused")
                : Optional.empty();
    }

    private Optional<String> tlsReason() {
        if (has(NotSslRecordException.class) || texts().contains("WRONG_VERSION_NUMBER")) {
            return Optional.of("this port does not serve TLS, so use http://");
        }
        if (has(CertificateException.class)) {
            return Optional.of("the server's certificate " + certificateFault());
        }
        Matcher alert = ALERT.matcher(texts());
        if (!has(SSLException.class) || !alert.find()) {
            return Optional.empty();
        }
        String name = alert.group(1).toLowerCase(Locale.ROOT).replace('_', ' ');
        return Optional.of(
                switch (name) {
                    case "certificate required" -> "the server requires a client certificate";
                    case "certificate expired" -> "the client certificate has expired";
                    case "bad certificate", "certificate unknown", "unknown ca", "decrypt error" ->
                            "the server requires a client certificate that it trusts";
                    default -> "the server ended the TLS handshake (" + name + ")";
                });
    }

    private String certificateFault() {
        if (has(CertificateExpiredException.class)) {
            return "has expired";
        }
        if (has(CertificateNotYetValidException.class)) {
            return "is not valid yet";
        }
        if (WRONG_NAME.matcher(texts()).find()) {
            return "is not valid for " + member.endpoint().host();
        }
        return UNKNOWN_AUTHORITY.matcher(texts()).find()
                ? "is not signed by a trusted CA"
                : "is refused (" + innermostMessage() + ")";
    }

    /// A port with TLS closes a connection in plain text, with or without an alert. The text says
    /// "probably", because a proxy without a server behind it closes connections too.
    private Optional<String> otherReason() {
        if (!ENDED_BY_PEER.matcher(texts()).find()) {
            return has(IOException.class) ? Optional.of(innermostMessage()) : Optional.empty();
        }
        return Optional.of(
                member.isPlaintext() && !member.looksReachable()
                        ? "this port probably expects TLS, so use https://"
                        : "the server closed it");
    }

    private String innermostMessage() {
        String message = causes.get(causes.size() - 1).getMessage();
        // Netty's native transports begin with the system call.
        return message == null ? "it broke" : message.replaceFirst("^\\w+\\(\\.\\.\\) [^:]*: ", "");
    }

    private boolean has(Class<? extends Throwable> type) {
        return causes.stream().anyMatch(type::isInstance);
    }

    private String texts() {
        return description + " " + causes;
    }
}
