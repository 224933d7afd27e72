package io.leme.gateway.cache.objects;

import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.compact.IndirectText;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A text that is made of a base and a delta. Immutable.
final class DeltaText implements IndirectText {
    private static final byte[] BASE_ITSELF = {};

    final TextGroup group;
    final SharedBase base;
    private final byte[] delta;
    private final byte[] labels;
    private final int length;

    private DeltaText(TextGroup group, SharedBase base, byte[] delta, byte[] labels, int length) {
        this.group = group;
        this.base = base;
        this.delta = delta;
        this.labels = Arrays.equals(labels, base.labels) ? base.labels : labels;
        this.length = length;
    }

    /// The text of an object that becomes a base.
    static DeltaText ofNewBase(ApiObject object, TextGroup group) {
        var base = new SharedBase(object);
        return new DeltaText(group, base, BASE_ITSELF, base.labels, object.jsonLength());
    }

    /// Null if the delta would be longer than the limit.
    static @Nullable DeltaText of(
            ApiObject object, TextGroup group, SharedBase base, int limitBytes) {
        byte[] delta = base.text.encode(object.json(), limitBytes);
        return delta == null
                ? null
                : new DeltaText(group, base, delta, object.labelsJson(), object.jsonLength());
    }

    int deltaBytes() {
        return delta.length;
    }

    /// The memory that is not shared.
    int ownBytes() {
        return delta.length + (Arrays.equals(labels, base.labels) ? 0 : labels.length);
    }

    @Override
    public byte[] read() {
        return delta.length == 0 ? base.text.text() : base.text.decode(delta, length);
    }

    @Override
    public int length() {
        return length;
    }

    @Override
    public byte[] labels() {
        return labels;
    }

    @Override
    public int heldBytes() {
        return ownBytes() + base.shareBytes();
    }
}
