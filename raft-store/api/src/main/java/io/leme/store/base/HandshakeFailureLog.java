package io.leme.store.base;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

/// Logs failed TLS handshakes at a bounded rate, because everybody who reaches a port can cause
/// them, and members try again all the time. In each interval it writes one line for each other
/// side, and at most [#MAX_LINES].
///
/// Threads: any.
public final class HandshakeFailureLog {
    static final Duration INTERVAL = Duration.ofSeconds(10);
    static final int MAX_LINES = 10;

    /// The cause may quote what the other side has sent.
    private static final int MAX_CAUSE_CHARACTERS = 400;

    private final Port port;
    private final Consumer<String> log;
    private final Ticker ticker;
    private final Set<String> logged = new HashSet<>();
    private long intervalStartNanos;
    private long skipped;

    /// The port whose handshakes are logged.
    public enum Port {
        CLIENT,
        PEER
    }

    public HandshakeFailureLog(Port port, Consumer<String> log, Ticker ticker) {
        this.port = port;
        this.log = log;
        this.ticker = ticker;
        this.intervalStartNanos = ticker.nanos();
    }

    /// Logs an inbound connection, with etcd's message. Clients are identified by host, because
    /// their port changes with each connection.
    public void rejected(SocketAddress client, Throwable cause) {
        String host = client instanceof InetSocketAddress inet ? inet.getHostString() : "";
        String endpoint = port.name().toLowerCase(Locale.ROOT);
        record(host, "rejected connection on " + endpoint + " endpoint from " + client, cause);
    }

    /// For a connection that this process has opened.
    public void failed(String server, Throwable cause) {
        record(server, "TLS handshake with " + server + " failed", cause);
    }

    private synchronized void record(String otherSide, String what, Throwable cause) {
        long now = ticker.nanos();
        if (now - intervalStartNanos >= INTERVAL.toNanos()) {
            intervalStartNanos = now;
            logged.clear();
        }
        if (logged.size() == MAX_LINES || !logged.add(otherSide)) {
            skipped++;
            return;
        }
        String more = skipped == 0 ? "" : " (" + skipped + " earlier failures were not logged)";
        skipped = 0;
        log.accept(what + ": " + describe(cause) + more);
    }

    /// The innermost cause is the most specific, and says for example why a certificate was
    /// refused.
    private static String describe(Throwable failure) {
        String text = "the connection was closed";
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            text = cause.getMessage() == null ? text : cause.getMessage();
        }
        // Netty appends the bytes, and those of an HTTP request may have a token or a password.
        text = text.replaceFirst("(not an SSL/TLS record): .*", "$1");
        return text.substring(0, Math.min(text.length(), MAX_CAUSE_CHARACTERS))
                .replaceAll("\\p{Cntrl}", "?");
    }
}
