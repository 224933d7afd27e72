package io.leme.gateway.http;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// An HTTP response.
public sealed interface Reply {
    int SWITCHING_PROTOCOLS = 101;
    int OK = 200;
    int CREATED = 201;
    int NO_CONTENT = 204;
    int MOVED_PERMANENTLY = 301;
    int FIRST_ERROR = 400;

    /// HTTP status code.
    int code();

    /// Header fields, in the order they were added.
    List<HttpField> fields();

    /// Returns a copy of the reply with another header field.
    Reply with(String name, String value);

    /// Returns a copy with the header fields of a body that is compressed.
    default Reply markedGzip() {
        return with("content-encoding", "gzip").with("vary", "Accept-Encoding");
    }

    /// A reply with a complete body.
    ///
    /// @param body must not be changed afterwards; replies are sent and never compared
    @SuppressWarnings("ArrayRecordComponent")
    record Full(int code, List<HttpField> fields, byte[] body) implements Reply {
        public Full {
            fields = List.copyOf(fields);
        }

        /// The body, and its copies before and after encryption.
        public long bytesWhileSent() {
            return 3L * body.length;
        }

        @Override
        public Full with(String name, String value) {
            return new Full(code, appended(fields, name, value), body);
        }
    }

    /// A reply whose complete body is too large to be in memory at once.
    ///
    /// @param source writes the body after the header has been sent
    record Chunked(int code, List<HttpField> fields, Source source) implements Reply {
        /// The pieces on their way to the socket, and the state of a compressor.
        public static final long BYTES_WHILE_SENT = 512 * 1024;

        public Chunked {
            fields = List.copyOf(fields);
        }

        @Override
        public Chunked with(String name, String value) {
            return new Chunked(code, appended(fields, name, value), source);
        }
    }

    /// A reply that continues until its source ends or the client disconnects, such as a watch.
    ///
    /// @param source writes the body after the header has been sent
    record Stream(int code, List<HttpField> fields, Source source) implements Reply {
        public Stream {
            fields = List.copyOf(fields);
        }

        @Override
        public Stream with(String name, String value) {
            return new Stream(code, appended(fields, name, value), source);
        }
    }

    /// A reply that switches an HTTP/1.1 connection to another protocol.
    ///
    /// @param session speaks that protocol after the header has been sent
    record Upgrade(List<HttpField> fields, Session session) implements Reply {

        public Upgrade {
            fields = List.copyOf(fields);
        }

        @Override
        public int code() {
            return SWITCHING_PROTOCOLS;
        }

        @Override
        public Upgrade with(String name, String value) {
            return new Upgrade(appended(fields, name, value), session);
        }
    }

    /// Uses an upgraded connection, on the thread of the request.
    interface Session extends AutoCloseable {
        /// The connection is closed when this method returns.
        void run(DuplexStream client) throws IOException, InterruptedException;

        /// Releases what the session holds. Called also if it has never run.
        @Override
        default void close() {}
    }

    /// Writes the body of a chunked reply or a stream, on the thread of the request.
    interface Source {
        /// Writes the whole body.
        void writeTo(Sink sink) throws InterruptedException;

        /// Ends the body early: the client has disconnected, or the server is stopping. May be
        /// called by any thread, at any time, more than once.
        void stop();

        /// This source as one that can be polled without blocking; empty if it must block.
        default Optional<NonBlockingSource> nonBlocking() {
            return Optional.empty();
        }

        /// What waits for a complete reply that is sent instead of the stream, such as that to a
        /// request for a lock. Unlike a handler, it holds no seat and notices [#stop].
        default Optional<Supplier<Full>> pendingReply() {
            return Optional.empty();
        }

        /// The fields that follow the body, once it has been written.
        default List<HttpField> trailers() {
            return List.of();
        }
    }

    /// A source that is polled for messages and never blocks.
    interface NonBlockingSource {
        /// Whether messages remain after a poll.
        enum State {
            /// No more messages for now.
            WAITING,
            /// More messages are available.
            MORE,
            /// The source has ended.
            ENDED
        }

        /// Starts the source.
        ///
        /// @param ready called by any thread when messages are available, once after each
        ///   `WAITING`; must neither block nor poll
        void open(Runnable ready);

        /// Adds the available messages, up to the size of one write.
        State take(List<Message> messages);

        /// Time until the source will have a message without a call of `ready`, such as a bookmark
        /// or its timeout; the greatest `long` if it never will.
        long nanosToNext();

        /// Minimum time between two writes, so that more messages share a write.
        long pauseNanos();

        /// False for a source that never pauses, and must not wait for the rounds of others.
        default boolean isPaced() {
            return true;
        }

        /// Releases the source; it is not polled any more.
        void close();
    }

    /// Receives the messages of a source.
    interface Sink {
        /// Sends messages; blocks while the client reads more slowly than the source writes.
        /// Messages of one call may be sent in one write, where the transport has no message
        /// borders.
        ///
        /// @return false if the client has disconnected
        boolean write(List<Message> messages) throws InterruptedException;

        /// Like [#write], in one chunk of HTTP/1.1 that has nothing else.
        default boolean writeChunk(byte[] chunk) throws InterruptedException {
            return write(List.of(Message.of(chunk)));
        }
    }

    /// A reply with a JSON body.
    static Full json(int code, byte[] body) {
        return of(code, "application/json", body);
    }

    static Full of(int code, String contentType, byte[] body) {
        return new Full(code, List.of(new HttpField("content-type", contentType)), body);
    }

    /// A reply with a plain text body.
    static Full text(int code, String body) {
        return new Full(
                code,
                List.of(
                        new HttpField("content-type", "text/plain; charset=utf-8"),
                        new HttpField("x-content-type-options", "nosniff")),
                body.getBytes(StandardCharsets.UTF_8));
    }

    private static List<HttpField> appended(List<HttpField> fields, String name, String value) {
        List<HttpField> more = new ArrayList<>(fields);
        more.add(new HttpField(name, value));
        return more;
    }
}
