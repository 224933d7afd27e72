package io.leme.gateway.outbound;

import io.leme.machinery.clock.WaitLimit;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/// Converts exceptions of Netty and the JDK to Go's error messages.
final class OutboundErrors {
    private OutboundErrors() {}

    static <T> T await(Future<T> result, WaitLimit limit) throws IOException, InterruptedException {
        try {
            return result.get(limit.leftNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException failed) {
            throw of(Objects.requireNonNullElse(failed.getCause(), failed));
        } catch (TimeoutException _) {
            throw deadlineExceeded();
        }
    }

    /// For an interrupt in a method that can't throw it. The thread stays interrupted.
    static IOException canceled() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("context canceled");
    }

    static IOException deadlineExceeded() {
        return new SocketTimeoutException("context deadline exceeded");
    }

    static IOException of(Throwable failure) {
        Throwable cause = failure.getCause();
        String text = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        return switch (failure) {
            case DecoderException _ when cause != null -> of(cause);
            case SslHandshakeTimeoutException _ ->
                    new IOException("net/http: TLS handshake timeout");
            case NotSslRecordException _ ->
                    new IOException("http: server gave HTTP response to HTTPS client");
            case SSLException _ when cause instanceof CertificateException ->
                    new IOException(
                            "tls: failed to verify certificate: " + cause.getMessage(), failure);
            case ClosedChannelException _ -> new EOFException("EOF");
            // The JDK tells these from other failures only by the message.
            case IOException _
                    when text.startsWith("Connection reset") || text.equals("Broken pipe") ->
                    new LostConnectionException("read: connection reset by peer");
            case IOException other -> other;
            default -> new IOException(text, failure);
        };
    }
}
