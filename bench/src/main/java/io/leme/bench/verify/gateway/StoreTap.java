package io.leme.bench.verify.gateway;

import io.leme.bench.verify.store.AbandonedWriteCheck;
import io.leme.bench.verify.store.AbandonedWriteCheck.Departure;
import io.leme.testbed.cluster.ServerPorts;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;

/// A proxy in front of the gateways' links to the store. It records when a traceable value leaves a
/// gateway, before a link that is cut or delayed can hold it back.
///
/// Thread-safe.
final class StoreTap implements AutoCloseable {
    /// More than a traceable value has, which may be split between two reads.
    private static final int OVERLAP_CHARS = 40;

    private final Set<Closeable> sockets = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> lastSent = new ConcurrentHashMap<>();

    /// Returns the URLs that lead through the tap to these ones.
    List<URI> before(List<URI> links) throws IOException {
        var urls = new ArrayList<URI>();
        for (URI link : links) {
            var listener =
                    new ServerSocket(ServerPorts.next(), 0, InetAddress.getLoopbackAddress());
            urls.add(ServerPorts.url("http", listener.getLocalPort()));
            sockets.add(listener);
            Thread.ofVirtual().start(() -> accept(listener, link));
        }
        return urls;
    }

    List<Departure> departures() {
        return lastSent.entrySet().stream()
                .map(each -> new Departure(each.getKey(), each.getValue()))
                .toList();
    }

    private void accept(ServerSocket listener, URI link) {
        try {
            while (true) {
                Socket gateway = listener.accept();
                Thread.ofPlatform().daemon().start(() -> forward(gateway, link));
            }
        } catch (IOException _) {
            // The tap is closed.
        }
    }

    /// Runs on a platform thread, so that busy clients don't make a departure seem late.
    private void forward(Socket gateway, URI link) {
        sockets.add(gateway);
        try (gateway;
                var store = new Socket(link.getHost(), link.getPort())) {
            gateway.setTcpNoDelay(true);
            store.setTcpNoDelay(true);
            Thread.ofVirtual().start(() -> copy(store, gateway));
            byte[] buffer = new byte[64 << 10];
            String rest = "";
            for (int count = gateway.getInputStream().read(buffer);
                    count > 0;
                    count = gateway.getInputStream().read(buffer)) {
                long now = System.nanoTime();
                String text = rest + new String(buffer, 0, count, StandardCharsets.ISO_8859_1);
                int end = Math.max(0, text.length() - OVERLAP_CHARS);
                for (Matcher value = AbandonedWriteCheck.TRACEABLE.matcher(text); value.find(); ) {
                    lastSent.merge(value.group(), now, Math::max);
                    end = Math.max(end, value.end());
                }
                rest = text.substring(end);
                store.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException _) {
            // One side has ended the connection.
        } finally {
            sockets.remove(gateway);
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // One side has ended the connection.
        }
    }

    @Override
    public void close() throws IOException {
        for (Closeable each : sockets) {
            each.close();
        }
    }
}
