package io.leme.store.ratis.peer;

import io.leme.store.base.Ticker;
import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.config.RatisSettings.PeerTls;
import io.leme.store.ratis.transport.OutboundMessage;
import io.leme.store.ratis.transport.PeerEventLoop;
import io.leme.store.ratis.transport.PeerLink;
import io.leme.store.ratis.transport.PeerTlsHandlers;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/// Asks a member of a running cluster for the members of that cluster. The caller need not know the
/// cluster.
public final class DescribeClusterCall {
    private DescribeClusterCall() {}

    /// The reply of the member's handler for [PeerProtocol#DESCRIBE].
    ///
    /// @throws IOException when there is none
    public static byte[] send(
            Address member, Optional<PeerTls> tls, Duration timeout, Ticker ticker)
            throws IOException {
        var request = OutboundMessage.of(PeerProtocol.header(0, PeerProtocol.DESCRIBE));
        return send(member, PeerTlsHandlers.of(tls, ticker), request, timeout);
    }

    /// Sends any request, on a connection of its own.
    static byte[] send(
            Address member,
            Optional<PeerTlsHandlers> tls,
            OutboundMessage request,
            Duration timeout)
            throws IOException {
        try (var loop = new PeerEventLoop(timeout)) {
            var link = new PeerLink(loop, 0, member, tls);
            return PeerReply.unwrap(
                    UnaryPeerCall.await(
                            UnaryPeerCall.start(
                                    reply -> link.open(PeerProtocol.CALL, reply),
                                    request,
                                    timeout)));
        } catch (IOException failure) {
            // The messages of wrapping exceptions have class names.
            Throwable reason = failure;
            while (reason.getCause() != null && !(reason instanceof PeerUnreachableException)) {
                reason = reason.getCause();
            }
            throw new IOException("no answer from " + member + ": " + reason.getMessage(), failure);
        }
    }
}
