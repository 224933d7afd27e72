package io.leme.testbed.http;

import io.netty.channel.ChannelPipeline;

/// Sends the requests of one connection, and passes the responses to their handlers.
///
/// All methods run on the event loop of the connection.
interface RequestSender {
    /// Adds the codec of the protocol to the new connection, behind TLS.
    void addTo(ChannelPipeline pipeline);

    void send(OutgoingRequest request, ResponseHandler handler);
}
