package io.leme.store.rpc.kv;

import io.leme.store.rpc.convert.EncodedMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;

/// An encoded response to a range: its other fields, then the keys. Returns the memory of the keys
/// when it is closed, which gRPC does with every message that it was to send.
final class EncodedRangeResponse extends EncodedMessage {
    private final byte[] head;
    private final EncodedKeyValues keys;

    EncodedRangeResponse(byte[] head, EncodedKeyValues keys) {
        super(Math.addExact(head.length, Math.toIntExact(keys.bytes())));
        this.head = head;
        this.keys = keys;
    }

    @Override
    public int drainTo(OutputStream target) throws IOException {
        target.write(head);
        keys.writeTo(target);
        return length();
    }

    @Override
    protected InputStream toStream() {
        return new SequenceInputStream(new ByteArrayInputStream(head), keys.toStream());
    }

    @Override
    public void close() {
        keys.release();
    }
}
