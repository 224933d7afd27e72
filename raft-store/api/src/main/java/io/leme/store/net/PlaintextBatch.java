package io.leme.store.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelPromise;
import io.netty.util.concurrent.FastThreadLocal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/// Writes of one connection that are encrypted together. The batch completes their promises when
/// its records have been sent, or have failed.
///
/// Threads: the connection's event loop.
final class PlaintextBatch implements ChannelFutureListener {
    /// The largest record for which the JDK may demand room.
    private static final int MAX_RECORD_BYTES = 34 << 10;

    /// No cipher suite adds more than 1/128 to a full record, or more than this to the last one.
    private static final int OVERHEAD_BYTES = 128;

    /// The output buffer of the engine. It is reused, so that it stays in the processor's cache.
    private static final FastThreadLocal<ByteBuffer> RECORD =
            new FastThreadLocal<>() {
                @Override
                protected ByteBuffer initialValue() {
                    return ByteBuffer.allocate(MAX_RECORD_BYTES);
                }
            };

    private final List<Write> writes = new ArrayList<>(4);
    private long bytes;

    record Write(ByteBuf plaintext, ChannelPromise promise) {}

    void add(ByteBuf plaintext, ChannelPromise promise) {
        writes.add(new Write(plaintext, promise));
        bytes += plaintext.readableBytes();
    }

    List<Write> writes() {
        return writes;
    }

    long bytes() {
        return bytes;
    }

    /// Returns the records in one direct buffer. Releases the plaintext, also if it fails.
    ByteBuf encrypt(SSLEngine engine, ByteBufAllocator allocator) throws SSLException {
        ByteBuf records = null;
        try {
            int capacity = Math.toIntExact(bytes + bytes / OVERHEAD_BYTES + OVERHEAD_BYTES);
            records = allocator.directBuffer(capacity);
            encrypt(engine, records);
            return records.retain();
        } finally {
            if (records != null) {
                records.release();
            }
            for (Write write : writes) {
                write.plaintext.release();
            }
        }
    }

    private void encrypt(SSLEngine engine, ByteBuf records) throws SSLException {
        ByteBuffer[] sources = sources();
        ByteBuffer record = RECORD.get();
        for (long left = bytes; left > 0; ) {
            SSLEngineResult result = engine.wrap(sources, record.clear());
            if (result.getStatus() != SSLEngineResult.Status.OK || result.bytesProduced() == 0) {
                throw new SSLException("cannot encrypt: " + result);
            }
            records.writeBytes(record.flip());
            left -= result.bytesConsumed();
        }
    }

    private ByteBuffer[] sources() {
        List<ByteBuffer> sources = new ArrayList<>(writes.size());
        for (Write write : writes) {
            Collections.addAll(sources, write.plaintext.nioBuffers());
        }
        return sources.toArray(new ByteBuffer[0]);
    }

    @Override
    public void operationComplete(ChannelFuture sent) {
        for (Write write : writes) {
            if (sent.isSuccess()) {
                write.promise.trySuccess();
            } else {
                write.promise.tryFailure(sent.cause());
            }
        }
    }
}
