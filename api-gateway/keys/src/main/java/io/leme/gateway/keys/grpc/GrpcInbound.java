package io.leme.gateway.keys.grpc;

import com.google.protobuf.GeneratedMessage;
import com.google.protobuf.Parser;
import io.leme.client.error.StoreException;
import io.leme.gateway.http.BodyStream;
import io.leme.gateway.keys.space.OpenCall;
import io.leme.machinery.meta.status.ApiException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.Nullable;

/// The messages that the client of a stream sends. A thread of its own reads them, a few ahead.
///
/// Threads: that of the call takes them.
final class GrpcInbound<T extends GeneratedMessage> implements AutoCloseable {
    private final BlockingQueue<T> messages;
    private final OpenCall call;
    private final Parser<T> parser;
    private final Thread reader;
    private volatile @Nullable RuntimeException failure;
    private volatile boolean ended;

    /// @param ahead how many messages may wait
    GrpcInbound(OpenCall call, Parser<T> parser, int ahead) {
        this.messages = new ArrayBlockingQueue<>(ahead);
        this.call = call;
        this.parser = parser;
        this.reader = Thread.ofVirtual().name("grpc-reader").unstarted(this::read);
        reader.start();
    }

    /// The messages that have arrived.
    ///
    /// @throws StoreException if one was invalid
    List<T> take() {
        RuntimeException failed = failure;
        List<T> taken = new ArrayList<>();
        messages.drainTo(taken);
        if (taken.isEmpty() && failed != null) {
            throw failed;
        }
        return taken;
    }

    /// Whether the client has closed its side, and all its messages have been taken.
    boolean isEnded() {
        return ended && messages.isEmpty();
    }

    private void read() {
        try {
            read(
                    call,
                    parser,
                    message -> {
                        messages.put(message);
                        call.wake();
                    });
            ended = true;
        } catch (StoreException | ApiException e) {
            failure = e;
        } catch (InterruptedException closed) {
            ended = true;
        }
        call.wake();
    }

    /// Takes the messages of a client, and may keep the next one waiting.
    @FunctionalInterface
    interface Receiver<T> {
        void accept(T message) throws InterruptedException;
    }

    /// Reads on this thread until the client closes its side.
    static <T extends GeneratedMessage> void read(
            OpenCall call, Parser<T> parser, Receiver<T> receiver) throws InterruptedException {
        var body = (BodyStream) call.caller().exchange().request().body();
        byte[] rest = {};
        for (byte[] part = body.nextPart(); part != null; part = body.nextPart()) {
            byte[] bytes = Arrays.copyOf(rest, rest.length + part.length);
            System.arraycopy(part, 0, bytes, rest.length, part.length);
            int offset = 0;
            while (bytes.length - offset >= GrpcFrames.PREFIX_BYTES) {
                int length = GrpcFrames.length(bytes, offset, GrpcFrames.SMALL);
                if (bytes.length - offset - GrpcFrames.PREFIX_BYTES < length) {
                    break;
                }
                receiver.accept(
                        GrpcFrames.parse(parser, bytes, offset + GrpcFrames.PREFIX_BYTES, length));
                offset += GrpcFrames.PREFIX_BYTES + length;
            }
            rest = Arrays.copyOfRange(bytes, offset, bytes.length);
        }
    }

    @Override
    public void close() {
        reader.interrupt();
    }
}
