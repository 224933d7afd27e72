package io.leme.gateway.http.engine;

import static java.util.Objects.requireNonNull;

import com.linecorp.armeria.common.ClosedSessionException;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Reply;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.netty.channel.Channel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers requests with `101 Switching Protocols`, and runs their sessions. Armeria can't do so
/// for other protocols than WebSocket, nor pass a WebSocket on unchanged.
///
/// Threads: each session runs on the thread of its request; any thread may stop them all.
final class ConnectionUpgrades {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionUpgrades.class);

    /// How long a session may read what its client has sent before it disconnected.
    private static final long LAST_INPUT_SECONDS = 5;

    private final Set<UpgradedChannel> open = ConcurrentHashMap.newKeySet();
    private volatile boolean stopping;

    /// Returns when the session has ended.
    ///
    /// @return the reason if the connection was not upgraded
    Optional<ApiException> run(ArmeriaCall call, Reply.Upgrade upgrade) {
        try (Reply.Session session = upgrade.session()) {
            if (call.context().sessionProtocol().isMultiplex()) {
                return Optional.of(ApiErrors.badRequest("an upgrade needs HTTP/1.1"));
            }
            serve(call, upgrade.fields(), session);
            return Optional.empty();
        }
    }

    private void serve(ArmeriaCall call, List<HttpField> fields, Reply.Session session) {
        Channel channel = requireNonNull(call.context().log().partial().channel());
        Thread thread = Thread.currentThread();
        var _ = channel.closeFuture().addListener(_ -> closed(call, thread));
        try (var client = UpgradedChannel.takeOver(channel)) {
            open.add(client);
            var _ = channel.closeFuture().addListener(_ -> open.remove(client));
            if (stopping) {
                client.abort();
            }
            client.out().write(header(fields));
            session.run(client);
        } catch (IOException | InterruptedException e) {
            LOG.debug("An upgraded connection of {} ended", call.context().remoteAddress(), e);
        } catch (RuntimeException e) {
            LOG.error("An upgraded connection failed", e);
        }
    }

    /// Lets Armeria forget the request, and ends a session that does not read any more.
    private static void closed(ArmeriaCall call, Thread session) {
        call.response().completeExceptionally(ClosedSessionException.get());
        var _ =
                call.context()
                        .eventLoop()
                        .withoutContext()
                        .schedule(session::interrupt, LAST_INPUT_SECONDS, TimeUnit.SECONDS);
    }

    private static byte[] header(List<HttpField> fields) {
        var text = new StringBuilder("HTTP/1.1 101 Switching Protocols\r\n");
        for (HttpField field : fields) {
            text.append(field.name()).append(": ").append(field.value()).append("\r\n");
        }
        return text.append("\r\n").toString().getBytes(StandardCharsets.UTF_8);
    }

    /// Closes all upgraded connections, and those that are upgraded from now on.
    void stop() {
        stopping = true;
        open.forEach(UpgradedChannel::abort);
    }
}
