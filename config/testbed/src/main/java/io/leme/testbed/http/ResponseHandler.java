package io.leme.testbed.http;

import io.netty.buffer.ByteBuf;

/// Receives the response to one HTTP request, on the event loop of its connection.
public interface ResponseHandler {
    /// Part of the body. The buffer is valid only during the call.
    void part(ByteBuf piece);

    /// The response is complete.
    void ended(int status);

    /// The request failed, or its response is incomplete.
    void failed(Throwable cause);
}
