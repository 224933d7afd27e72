package io.leme.common.net;

import java.net.ConnectException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Puts a failed connection into plain words. The messages of the JDK and Netty may be missing, or
/// hold class names and hex dumps, and some cases differ only in those texts.
public final class ConnectionFailure {
    public static final String SILENT = "no answer in time";
    public static final String CLOSED = "the server closed the connection";

    /// Causes may form a cycle.
    private static final int MAX_CAUSES = 16;

    private ConnectionFailure() {}

    /// A phrase that is the same each time, and does not name the server.
    public static String describe(Throwable failure) {
        List<Throwable> causes =
                Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                        .limit(MAX_CAUSES)
                        .toList();
        return causes.reversed().stream()
                .flatMap(cause -> known(cause).stream())
                .findFirst()
                .orElseGet(() ->
                        causes.getLast() instanceof ClosedChannelException
                                ? CLOSED
                                : firstLine(causes.getLast()));
    }

    private static Optional<String> known(Throwable cause) {
        String text = firstLine(cause);
        return Optional.ofNullable(
                switch (cause) {
                    case UnknownHostException _, UnresolvedAddressException _ ->
                            "the host name is unknown";
                    case TimeoutException _, HttpTimeoutException _ -> SILENT;
                    case CertificateException _ ->
                            "the server's certificate is not accepted: " + text;
                    case ConnectException _ when cause.getMessage() == null -> "connection refused";
                    default -> byText(text.toLowerCase(Locale.ROOT));
                });
    }

    private static @Nullable String byText(String text) {
        if (text.matches(
                ".*(not an ssl/tls record|unrecognized ssl message|http response to https).*")) {
            return "this port does not serve TLS; use http://";
        }
        if (text.matches(".*alert.*(certificate|unknown.ca).*")) {
            return "the server requires a client certificate that it trusts";
        }
        if (text.contains("frame was not settings")) {
            return "this port does not serve gRPC, or expects https://";
        }
        if (text.matches(
                "eof|.*(connection reset|broken pipe|eof reached|terminated the handshake).*")) {
            return CLOSED;
        }
        if (text.contains("connection refused")) {
            return "connection refused";
        }
        return text.matches(".*(timed out|handshake timeout|context deadline exceeded).*")
                ? SILENT
                : null;
    }

    private static String firstLine(Throwable cause) {
        return Objects.requireNonNullElse(cause.getMessage(), "")
                .lines()
                .findFirst()
                .orElse("the connection failed");
    }
}
