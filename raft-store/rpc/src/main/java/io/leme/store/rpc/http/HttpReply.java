package io.leme.store.rpc.http;

import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.HttpResponseStatus;

/// The response to an HTTP request: complete, in pieces, or a change to WebSocket.
sealed interface HttpReply permits TextReply, HttpReply.Stream, WebSocketUpgrade {
    /// A response of JSON lines, which are sent as they are produced.
    non-sealed interface Stream extends HttpReply {
        /// Starts to write. The returned task has to be run when the client has disconnected.
        Runnable start(Sink sink);

        /// Whether only an error or the client ends it.
        boolean isEndless();
    }

    /// Writes to the client. Threads: one at a time.
    interface Sink {
        /// Called once, before the other methods.
        void begin(HttpResponseStatus status);

        /// @param line without a line break
        /// @param written runs when the client can take more
        void write(String line, Runnable written);

        void end();

        /// Runs `written` when a write has succeeded.
        static void onSuccess(ChannelFuture write, Runnable written) {
            var _ =
                    write.addListener(done -> {
                        if (done.isSuccess()) {
                            written.run();
                        }
                    });
        }
    }
}
