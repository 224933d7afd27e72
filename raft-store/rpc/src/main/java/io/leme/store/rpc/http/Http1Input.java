package io.leme.store.rpc.http;

import com.google.protobuf.ByteString;
import io.leme.store.rpc.call.InboundMemory;
import io.netty.handler.codec.http.HttpRequest;
import java.util.Optional;

/// The received parts of requests that an HTTP/1.1 connection has to answer, in order.
sealed interface Http1Input {
    /// The client waits for `100 Continue` before it sends the body.
    record ContinueExpected() implements Http1Input {}

    /// A request with its body, or with the reason why the body was not read.
    ///
    /// @param keepAlive whether another request may follow
    /// @param memory reserved for the body; has to be closed when the response begins
    record Request(
            HttpRequest head,
            ByteString body,
            Optional<TextReply> refusal,
            boolean keepAlive,
            InboundMemory.Upload memory)
            implements Http1Input {}
}
