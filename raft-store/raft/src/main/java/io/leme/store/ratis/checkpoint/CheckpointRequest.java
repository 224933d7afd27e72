package io.leme.store.ratis.checkpoint;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.base.MalformedBytesException;
import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.transport.StreamException;
import java.util.HashMap;
import java.util.Map;

/// Asks for a checkpoint. Releases that can't resume a copy send and accept only requests without
/// files.
///
/// @param atLeast index that the checkpoint must have reached
/// @param files what the member has from earlier attempts, by name
record CheckpointRequest(long atLeast, Map<String, Part> files) {
    /// The first bytes of a file, or all of them.
    record Part(long bytes, long crc32c) {}

    byte[] encode() {
        var out = new ArrayOutput(Long.BYTES);
        out.fixed64(atLeast);
        files.forEach((name, part) -> {
            out.sized(Bytes.utf8(name));
            out.fixed64(part.bytes);
            out.fixed64(part.crc32c);
        });
        return out.toArray();
    }

    /// @throws StreamException if these bytes are no request
    static CheckpointRequest decode(byte[] payload) {
        try {
            var in = new ByteInput(Bytes.wrap(payload));
            long atLeast = in.fixed64();
            Map<String, Part> files = new HashMap<>();
            while (in.hasMore()) {
                files.put(in.sized().toUtf8(), new Part(in.fixed64(), in.fixed64()));
            }
            return new CheckpointRequest(atLeast, files);
        } catch (MalformedBytesException malformed) {
            throw new StreamException(GrpcCode.INVALID_ARGUMENT, malformed);
        }
    }
}
