package io.leme.machinery.codec.text;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Creates lazily parsed trees. Their cost depends on the parts that are read or changed, not on
/// the size of the text.
///
/// An object or an array is parsed when it is first looked into, one level at a time. While it is
/// unchanged, a copy of it shares the text, a comparison with another such part compares bytes
/// first, and [SplicedText] takes its bytes as they are.
///
/// Threads: any may read a tree that nobody changes.
public final class TextTree {
    private TextTree() {}

    /// @param text one object, without white space; shared, and not to be changed
    /// @throws io.leme.machinery.meta.status.ApiException InternalError if the text is broken, now
    ///   or when that part of it is read
    public static ObjectNode of(byte[] text) {
        return of(new ContainerIndex(text, null));
    }

    private static ObjectNode of(ContainerIndex index) {
        var whole = new SourceText(index, 0, index.text().length);
        return new TextObjectNode(new TextPart(whole, null));
    }

    /// Makes the trees of texts that resemble each other, such as the pods of one owner. The parts
    /// that a text has in common with the last one of its group are compared, not scanned.
    ///
    /// Threads: any.
    public static final class Series {
        private static final int GROUPS = 61;

        /// Weak, because no budget counts these texts.
        private final AtomicReferenceArray<@Nullable WeakReference<ContainerIndex>> last =
                new AtomicReferenceArray<>(GROUPS);

        /// See [TextTree#of(byte[])].
        ///
        /// @param group equal for texts that are probably alike; affects only the speed
        public ObjectNode of(byte[] text, int group) {
            int slot = Math.floorMod(group, GROUPS);
            WeakReference<ContainerIndex> similar = last.get(slot);
            var index = new ContainerIndex(text, similar == null ? null : similar.get());
            last.set(slot, new WeakReference<>(index));
            return TextTree.of(index);
        }
    }
}
