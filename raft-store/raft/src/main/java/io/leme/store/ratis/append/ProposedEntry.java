package io.leme.store.ratis.append;

import java.nio.ByteBuffer;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/// An entry on its way into the log. It records whether it may be there already: if not, it may be
/// submitted again after a failure.
public final class ProposedEntry implements Message {
    private final ByteString content;
    private volatile boolean mayBeAppended;

    /// @param bytes not copied: must not change any more
    ProposedEntry(ByteBuffer bytes) {
        content = UnsafeByteOperations.unsafeWrap(bytes);
    }

    /// Called just before Ratis appends the entry.
    public void appending() {
        mayBeAppended = true;
    }

    boolean mayBeAppended() {
        return mayBeAppended;
    }

    @Override
    public ByteString getContent() {
        return content;
    }
}
