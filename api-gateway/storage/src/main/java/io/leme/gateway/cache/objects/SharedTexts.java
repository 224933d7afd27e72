package io.leme.gateway.cache.objects;

import io.leme.machinery.codec.ApiObject;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Chooses the bases for the texts of one type, and counts them.
///
/// Threads: guarded by the lock of its [ObjectSet].
final class SharedTexts {
    /// A shorter text stays whole.
    private static final int SHORTEST_BYTES = 1024;

    /// The longest delta is the length of its text divided by this.
    private static final int USEFUL = 3;

    /// No other base is tried for a delta below the length of its text divided by this.
    private static final int GOOD = 8;

    private static final int GROUP_BYTES = 200;

    private final Map<TextGroup.Key, TextGroup> groups = new HashMap<>();

    /// The newest base of each namespace, which a new group tries first.
    private final Map<String, SharedBase> newest = new HashMap<>();

    private long baseBytes;

    /// The memory of the bases and groups.
    long bytes() {
        return baseBytes + (long) GROUP_BYTES * groups.size();
    }

    /// Makes the text of an object refer to a base, until it is [#release]d.
    ///
    /// @param previous text of its last version, not released yet
    /// @return null if the text stays whole
    @Nullable DeltaText add(ApiObject object, @Nullable DeltaText previous) {
        if (object.jsonLength() < SHORTEST_BYTES) {
            return null;
        }
        TextGroup group =
                previous == null
                        ? groups.computeIfAbsent(TextGroup.Key.of(object), TextGroup::new)
                        : previous.group;
        DeltaText text = bestDelta(object, group, previous);
        if (text == null || group.prefers(object, text)) {
            text = DeltaText.ofNewBase(object, group);
            baseBytes += text.base.bytes();
            newest.put(text.base.namespace, text.base);
            setBase(group, text.base);
        } else if (group.base == null) {
            setBase(group, text.base);
        }
        text.base.users.incrementAndGet();
        group.members++;
        object.keepTextAs(text);
        return text;
    }

    /// Makes the text of an object that is not counted refer to the base of its group, if any.
    void lend(ApiObject object) {
        TextGroup group =
                object.jsonLength() < SHORTEST_BYTES ? null : groups.get(TextGroup.Key.of(object));
        DeltaText text = group == null ? null : bestDelta(object, group, null);
        if (text != null) {
            object.keepTextAs(text);
        }
    }

    private @Nullable DeltaText bestDelta(
            ApiObject object, TextGroup group, @Nullable DeltaText previous) {
        int length = object.jsonLength();
        SharedBase first = group.base == null ? newest.get(group.key.namespace()) : group.base;
        DeltaText text = first == null ? null : DeltaText.of(object, group, first, length / USEFUL);
        if (previous == null
                || previous.base.equals(first)
                || (text != null && text.deltaBytes() <= length / GOOD)) {
            return text;
        }
        int limit = text == null ? length / USEFUL : text.deltaBytes();
        DeltaText better = DeltaText.of(object, group, previous.base, limit);
        return better == null ? text : better;
    }

    void release(DeltaText text) {
        TextGroup group = text.group;
        text.base.users.decrementAndGet();
        if (!text.base.equals(group.base)) {
            group.forget(text.base);
        }
        dropIfUnused(text.base);
        if (--group.members == 0) {
            groups.remove(group.key);
            setBase(group, null);
        }
    }

    private void setBase(TextGroup group, @Nullable SharedBase base) {
        SharedBase old = group.base;
        group.base = base;
        if (base != null) {
            base.groups++;
        }
        if (old != null) {
            old.groups--;
            group.forget(old);
            dropIfUnused(old);
        }
    }

    private void dropIfUnused(SharedBase base) {
        if (base.users.get() == 0 && base.groups == 0) {
            baseBytes -= base.bytes();
            newest.remove(base.namespace, base);
        }
    }
}
