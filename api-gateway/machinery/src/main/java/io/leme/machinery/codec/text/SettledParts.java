package io.leme.machinery.codec.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Remembers the parts of [TextTree]s in which a step of a write has neither changed nor found
/// anything, so that the step can skip all parts with the same text: in the next version of the
/// object, and in the other objects of its owner.
///
/// That a part is stored proves nothing, because it may come from a release with other rules. So a
/// step has to have seen it, and its result must depend on nothing but the part and its type. A
/// step of server-side apply may work on two parts, such as a configuration and the live value.
///
/// Threads: any.
public final class SettledParts {
    /// A step on a shorter part costs less than its digest and its entry.
    private static final int SHORTEST_BYTES = 768;

    /// A byte counts for the digest of each part around it, and a client can nest hundreds of them.
    private static final int MAX_DEPTH = 16;

    /// Of each of the two generations. An entry takes about 100 bytes.
    private static final int MAX_ENTRIES = 24 * 1024;

    private volatile Set<Key> young = ConcurrentHashMap.newKeySet();
    private volatile Set<Key> old = Set.of();

    /// Steps and types are compared by identity, because schemas can be recursive.
    ///
    /// @param other of the second part, for a step that works on two
    private record Key(TextDigest text, @Nullable TextDigest other, Object step, Object type) {
        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(@Nullable Object object) {
            return object instanceof Key that
                    && step == that.step
                    && type == that.type
                    && text.equals(that.text)
                    && Objects.equals(other, that.other);
        }

        @Override
        public int hashCode() {
            return Long.hashCode(text.first() + (other == null ? 0 : other.second()))
                    + System.identityHashCode(step);
        }
    }

    /// Whether a step can skip a node.
    ///
    /// @param step the same object in all calls of one step
    /// @param type the same object for all nodes that the step treats alike
    public boolean contains(JsonNode node, Object step, Object type) {
        return contains(key(node, step, type));
    }

    /// Like [#contains(JsonNode, Object, Object)], for a step whose result depends on a second
    /// node.
    public boolean contains(JsonNode node, JsonNode other, Object step, Object type) {
        return contains(key(node, other, step, type));
    }

    private boolean contains(@Nullable Key key) {
        if (key == null) {
            return false;
        }
        if (young.contains(key)) {
            return true;
        }
        boolean known = old.contains(key);
        if (known) {
            add(key);
        }
        return known;
    }

    /// Records that a step has found nothing in a node. Has no effect if the node was changed.
    public void add(JsonNode node, Object step, Object type) {
        add(key(node, step, type));
    }

    /// Like [#add(JsonNode, Object, Object)], for two nodes.
    public void add(JsonNode node, JsonNode other, Object step, Object type) {
        add(key(node, other, step, type));
    }

    /// Forgets all parts, and so releases their types.
    public synchronized void clear() {
        old = Set.of();
        young = ConcurrentHashMap.newKeySet();
    }

    private void add(@Nullable Key key) {
        Set<Key> current = young;
        if (key != null && current.add(key) && current.size() >= MAX_ENTRIES) {
            age();
        }
    }

    private synchronized void age() {
        if (young.size() >= MAX_ENTRIES) {
            old = young;
            young = ConcurrentHashMap.newKeySet();
        }
    }

    private static @Nullable Key key(JsonNode node, Object step, Object type) {
        SourceText text = SourceText.of(node);
        return text == null || text.length() < SHORTEST_BYTES || text.depth() > MAX_DEPTH
                ? null
                : new Key(text.digest(), null, step, type);
    }

    private static @Nullable Key key(JsonNode node, JsonNode other, Object step, Object type) {
        SourceText second = SourceText.of(other);
        Key first = second == null ? null : key(node, step, type);
        return second == null || first == null
                ? null
                : new Key(first.text(), second.digest(), step, type);
    }
}
