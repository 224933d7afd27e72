package io.leme.gateway.http;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Attaches an action to the end of a stream or an upgraded connection. The engine stops every
/// source and closes every session, including those that have ended by themselves.
///
/// Threads: any thread may run the action, more than once.
public final class ReplyEnd {
    private ReplyEnd() {}

    /// Whether the reply has an end to attach to. The other methods return other replies unchanged.
    public static boolean isPending(Reply reply) {
        return reply instanceof Reply.Stream || reply instanceof Reply.Upgrade;
    }

    /// Runs the action before the client can see the end.
    public static Reply before(Reply reply, Runnable action) {
        return wrap(
                reply,
                end -> {
                    action.run();
                    end.run();
                });
    }

    /// Runs the action when the reply has released its resources, or has failed to.
    public static Reply after(Reply reply, Runnable action) {
        return wrap(
                reply,
                end -> {
                    try {
                        end.run();
                    } finally {
                        action.run();
                    }
                });
    }

    private static Reply wrap(Reply reply, Consumer<Runnable> ending) {
        return switch (reply) {
            case Reply.Stream(int code, var fields, var source) ->
                    new Reply.Stream(code, fields, new EndingSource(source, ending));
            case Reply.Upgrade(var fields, var session) ->
                    new Reply.Upgrade(fields, new EndingSession(session, ending));
            case Reply.Full _, Reply.Chunked _ -> reply;
        };
    }

    private record EndingSource(Reply.Source source, Consumer<Runnable> ending)
            implements Reply.Source {
        @Override
        public void writeTo(Reply.Sink sink) throws InterruptedException {
            source.writeTo(sink);
        }

        @Override
        public Optional<Reply.NonBlockingSource> nonBlocking() {
            return source.nonBlocking();
        }

        @Override
        public Optional<Supplier<Reply.Full>> pendingReply() {
            return source.pendingReply();
        }

        @Override
        public List<HttpField> trailers() {
            return source.trailers();
        }

        @Override
        public void stop() {
            ending.accept(source::stop);
        }
    }

    private record EndingSession(Reply.Session session, Consumer<Runnable> ending)
            implements Reply.Session {
        @Override
        public void run(DuplexStream client) throws IOException, InterruptedException {
            session.run(client);
        }

        @Override
        public void close() {
            ending.accept(session::close);
        }
    }
}
