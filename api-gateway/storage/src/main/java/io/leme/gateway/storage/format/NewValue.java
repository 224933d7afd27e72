package io.leme.gateway.storage.format;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.NamespacedName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// An object on its way to the store.
///
/// Threads: its writer; [#at] any.
public final class NewValue {
    /// How far the bytes after a difference are counted, before equal ones are skipped again.
    private static final int COUNTED_BYTES = 32;

    private final NamespacedName name;
    private final ObjectNode tree;
    private final byte[] json;
    private final byte[] plain;
    private final @Nullable UnknownFields unknown;

    private @Nullable ApiObject stored;

    /// @param tree the object that a read of the plain bytes returns
    /// @param json its text, without a resourceVersion
    NewValue(
            NamespacedName name,
            ObjectNode tree,
            byte[] json,
            byte[] plain,
            @Nullable UnknownFields unknown) {
        this.name = name;
        this.tree = tree;
        this.json = json;
        this.plain = plain;
        this.unknown = unknown;
    }

    /// The object once it is stored. Its writer and the cache get the same instance, so what is
    /// derived from it is made once. It has no tree, because that belongs to the writer's thread.
    public synchronized ApiObject at(long revision) {
        if (stored == null || stored.resourceVersion() != revision) {
            stored = withVersion(revision);
        }
        return stored;
    }

    private ApiObject withVersion(long revision) {
        try {
            return ApiObject.stored(name, json, revision);
        } catch (IOException impossible) {
            throw new UncheckedIOException("the text was made from an object", impossible);
        }
    }

    /// Whether writing this value would leave the object as it is, regardless of the order of
    /// fields: clients send them in any order, and an unchanged object must not create a new
    /// revision.
    ///
    /// @param value that of the object; null if the object comes from a cache
    public boolean isSameAs(ApiObject current, @Nullable DecodedValue value) {
        if (value != null
                && isPermutation(value.plain(), new byte[0], plain)
                && same(plain, value.plain())) {
            return true;
        }
        long revision = current.resourceVersion();
        byte[] text = current.json();
        byte[] version =
                ("\"resourceVersion\":\"" + revision + "\",").getBytes(StandardCharsets.US_ASCII);
        return isPermutation(text, version, json) && same(withVersion(revision).json(), text);
    }

    NamespacedName name() {
        return name;
    }

    ObjectNode tree() {
        return tree;
    }

    byte[] json() {
        return json;
    }

    byte[] plain() {
        return plain;
    }

    @Nullable UnknownFields unknown() {
        return unknown;
    }

    /// Whether `text` has the bytes of `head` and `tail` together, in any order. The gateway wrote
    /// them all, so equal objects pass this test, which takes little time where the texts agree.
    private static boolean isPermutation(byte[] text, byte[] head, byte[] tail) {
        int shift = head.length;
        if (text.length != shift + tail.length) {
            return false;
        }
        int[] surplus = new int[256];
        for (int i = 0; i < shift; i++) {
            surplus[text[i] & 0xff]++;
            surplus[head[i] & 0xff]--;
        }
        int next = 0;
        while (true) {
            int equal = Arrays.mismatch(text, shift + next, text.length, tail, next, tail.length);
            if (equal < 0) {
                return Arrays.equals(surplus, new int[surplus.length]);
            }
            next += equal;
            for (int end = Math.min(tail.length, next + COUNTED_BYTES); next < end; next++) {
                surplus[text[shift + next] & 0xff]++;
                surplus[tail[next] & 0xff]--;
            }
        }
    }

    private static boolean same(byte[] left, byte[] right) {
        try {
            return Arrays.equals(left, right)
                    || JsonText.parseStored(left).equals(JsonText.parseStored(right));
        } catch (IOException notJson) {
            return false;
        }
    }
}
