package io.leme.machinery.codec.compact;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.text.JsonCursor;
import io.leme.machinery.codec.text.LazyTree;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The JSON text of an object, and what is known about its layout.
///
/// It is whole or indirect. The whole form of an indirect text is held weakly, so those that use an
/// object at the same time share one copy.
///
/// Threads: any. Two threads that compute the same field get equal values.
public final class ObjectText {
    private static final byte[] NO_LABELS = {'{', '}'};
    private static final int ABSENT = -1;

    private volatile byte @Nullable [] whole;
    private volatile @Nullable IndirectText indirect;
    private volatile @Nullable WeakReference<byte[]> recent;

    /// Offsets; 0 until they are needed.
    private volatile int labelsFrom;

    private volatile int metadataFrom;
    private volatile int metadataTo;

    public ObjectText(byte[] whole) {
        this.whole = whole;
    }

    public byte[] bytes() {
        byte[] known = whole;
        if (known == null) {
            WeakReference<byte[]> weak = recent;
            known = weak == null ? null : weak.get();
        }
        if (known == null) {
            known = Objects.requireNonNull(indirect).read();
            recent = new WeakReference<>(known);
        }
        return known;
    }

    /// Releases the whole text.
    ///
    /// @param compact the same text, in memory
    public void keepAs(IndirectText compact) {
        recent = new WeakReference<>(bytes());
        indirect = compact;
        whole = null;
    }

    /// Null while the text is whole.
    public @Nullable IndirectText indirect() {
        return indirect;
    }

    public int length() {
        IndirectText known = indirect;
        return known == null ? bytes().length : known.length();
    }

    public int heldBytes() {
        IndirectText known = indirect;
        return known == null ? bytes().length : known.heldBytes();
    }

    /// See [LazyTree].
    public ObjectNode view() {
        locateMetadata();
        return LazyTree.of(bytes(), metadataFrom, metadataTo);
    }

    /// The value of `metadata`, which every object has.
    public ByteBuffer metadata() {
        locateMetadata();
        return ByteBuffer.wrap(bytes(), metadataFrom, metadataTo - metadataFrom);
    }

    private void locateMetadata() {
        if (metadataTo == 0) {
            var cursor = new JsonCursor(bytes(), 0);
            if (!cursor.find("metadata")) {
                throw new IllegalStateException("an object without metadata");
            }
            metadataFrom = cursor.position();
            cursor.skip();
            metadataTo = cursor.position();
        }
    }

    /// Null when the object does not have the label.
    public @Nullable String label(String key) {
        JsonCursor cursor = atLabels();
        return cursor.find(key) ? cursor.scalar().asText("") : null;
    }

    /// A copy of the value of `metadata.labels`.
    public byte[] labels() {
        JsonCursor cursor = atLabels();
        int from = cursor.position();
        cursor.skip();
        return Arrays.copyOfRange(cursor.text(), from, cursor.position());
    }

    private JsonCursor atLabels() {
        IndirectText known = indirect;
        if (known != null) {
            return new JsonCursor(known.labels(), 0);
        }
        if (labelsFrom == 0) {
            var cursor = new JsonCursor(bytes(), 0);
            labelsFrom =
                    cursor.find("metadata") && cursor.find("labels") ? cursor.position() : ABSENT;
        }
        return labelsFrom == ABSENT
                ? new JsonCursor(NO_LABELS, 0)
                : new JsonCursor(bytes(), labelsFrom);
    }
}
