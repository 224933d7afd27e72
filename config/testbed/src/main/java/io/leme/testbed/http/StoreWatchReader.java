package io.leme.testbed.http;

import com.google.protobuf.CodedInputStream;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Parses the responses of a store's watch stream directly from the received bytes. gRPC's client
/// creates several objects for each response, and at a million responses a second that would take
/// more CPU time than the server under test.
final class StoreWatchReader extends ResponseReader {
    private static final int PREFIX_BYTES = 5;

    private final WatchStreams owner;

    /// The received bytes that are not parsed yet.
    private final ByteBuf bytes = Unpooled.buffer();

    private volatile @Nullable Channel stream;
    private long responsesToRead;

    /// @param responses number to read before [#readOn]
    StoreWatchReader(long responses, WatchStreams owner) {
        super(0, end -> owner.failed(new IOException("a watch stream has ended: " + end)));
        this.responsesToRead = responses;
        this.owner = owner;
    }

    @Override
    void sentOn(Channel channel) {
        stream = channel;
    }

    @Override
    void endsWith(HttpHeaders fields) {
        failed(new IOException("the server ended it with " + fields));
    }

    /// Reads all responses from now on. May be called on any thread.
    void readOn() {
        Channel channel = Objects.requireNonNull(stream);
        channel.eventLoop()
                .execute(() -> {
                    responsesToRead = Long.MAX_VALUE;
                    read(Unpooled.EMPTY_BUFFER);
                    channel.config().setAutoRead(true);
                });
    }

    /// Parses the complete messages. A stalled stream is not read, so its window closes.
    @Override
    void read(ByteBuf piece) {
        bytes.writeBytes(piece);
        WatchResponseParser parser = owner.parserAt(System.nanoTime());
        while (responsesToRead > 0 && bytes.isReadable(PREFIX_BYTES)) {
            int start = bytes.readerIndex() + PREFIX_BYTES;
            int size = bytes.getInt(start - Integer.BYTES);
            if (!bytes.isReadable(PREFIX_BYTES + size)) {
                break;
            }
            bytes.readerIndex(start + size);
            responsesToRead--;
            try {
                parser.read(CodedInputStream.newInstance(bytes.array(), start, size));
            } catch (IOException | RuntimeException e) {
                owner.failed(e);
            }
        }
        bytes.discardReadBytes();
        owner.count(parser);
        if (responsesToRead == 0) {
            Objects.requireNonNull(stream).config().setAutoRead(false);
        }
    }
}
