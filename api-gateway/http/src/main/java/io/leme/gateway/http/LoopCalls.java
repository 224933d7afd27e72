package io.leme.gateway.http;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Serves unary gRPC calls on the event loop of their connection, where nothing may wait. A call
/// that would have to, and that has changed nothing, is passed on to the [Handler] of the port.
@FunctionalInterface
public interface LoopCalls {
    LoopCalls NONE = (_, _) -> null;

    /// @return null if the call is left to the handler
    @Nullable Work open(String path, Supplier<CallHead> head);

    /// The work of one call.
    ///
    /// Threads: the event loop.
    interface Work {
        /// @param request one whole message with its prefix
        void start(byte[] request, Call call);

        /// The call has been answered, passed on or cancelled.
        void end();
    }

    /// The port's side of a call, and its event loop. One of the last three methods ends it.
    ///
    /// Threads: any.
    interface Call extends Executor {
        /// Reserves memory for a user until the call ends. Returns false if memory is short.
        boolean tryCharge(String user, long bytes);

        /// Whether the client's deadline has passed.
        boolean isLate();

        /// Appends bytes to the response. They are kept off the heap, because each young collection
        /// would copy a long list again.
        void append(ByteBuffer bytes);

        /// @param start gRPC's prefix and the part of the message before the appended bytes
        void respond(byte[] start);

        /// @param fields of a response without a message, with its status
        void refuse(List<HttpField> fields);

        void passOn();
    }
}
