package io.leme.gateway.keys.space;

import io.leme.client.error.ErrorCode;
import io.leme.client.error.StoreException;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Reply;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The body of a reply that an [OpenCall] writes or waits for.
///
/// Threads: that of the request; any may stop it.
public final class CallSource implements Reply.Source {
    private static final Logger LOG = LoggerFactory.getLogger(CallSource.class);

    private final OpenCall call;
    private final Optional<Supplier<Reply.Full>> pending;
    private final Writer writer;
    private List<HttpField> trailers = List.of();

    /// Writes a stream.
    public interface Writer {
        void write(Reply.Sink sink) throws InterruptedException;

        /// Tells the client how the stream has ended.
        ///
        /// @param failure a [StoreException] or an [ApiException]; empty after a regular end
        /// @return the trailers
        default List<HttpField> end(Optional<RuntimeException> failure, Reply.Sink sink)
                throws InterruptedException {
            return List.of();
        }
    }

    private CallSource(OpenCall call, Optional<Supplier<Reply.Full>> pending, Writer writer) {
        this.call = call;
        this.pending = pending;
        this.writer = writer;
    }

    public static Reply stream(OpenCall call, String contentType, Writer writer) {
        return new Reply.Stream(
                Reply.OK,
                List.of(new HttpField("content-type", contentType)),
                new CallSource(call, Optional.empty(), writer));
    }

    /// A complete reply that has to be waited for.
    ///
    /// @param refusal gets a [StoreException] or an [ApiException]
    public static Reply pending(
            OpenCall call,
            OpenCall.Work<Reply.Full> work,
            Function<RuntimeException, Reply.Full> refusal) {
        Supplier<Reply.Full> reply =
                () -> {
                    try {
                        return call.run(work);
                    } catch (StoreException | ApiException failure) {
                        return refusal.apply(shown(failure));
                    }
                };
        return new Reply.Stream(
                Reply.OK, List.of(), new CallSource(call, Optional.of(reply), _ -> {}));
    }

    @Override
    public void writeTo(Reply.Sink sink) throws InterruptedException {
        Optional<RuntimeException> failure = Optional.empty();
        try {
            boolean _ =
                    call.run(() -> {
                        writer.write(sink);
                        return true;
                    });
        } catch (StoreException | ApiException e) {
            LOG.debug("A stream of keys has ended", e);
            failure = Optional.of(shown(e));
        }
        trailers = writer.end(failure, sink);
    }

    @Override
    public Optional<Supplier<Reply.Full>> pendingReply() {
        return pending;
    }

    @Override
    public List<HttpField> trailers() {
        return trailers;
    }

    @Override
    public void stop() {
        call.close();
    }

    /// A call that was closed while it waited for the store ends like any other that was closed.
    private static RuntimeException shown(RuntimeException failure) {
        return failure instanceof StoreException store && store.code() == ErrorCode.CANCELLED
                ? KeyErrors.cancelled()
                : failure;
    }
}
