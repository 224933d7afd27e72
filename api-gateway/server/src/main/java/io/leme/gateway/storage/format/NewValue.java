package io.leme.gateway.storage.format;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// An object on its way to the store.
public final class NewValue {
    private final ObjectNode tree;
    private final byte[] json;
    private final byte[] plain;
    private final @Nullable UnknownFields unknown;

    /// @param tree the object that a read of the plain bytes returns
    /// @param json its text, without a resourceVersion
    NewValue(ObjectNode tree, byte[] json, byte[] plain, @Nullable UnknownFields unknown) {
        this.tree = tree;
        this.json = json;
        this.plain = plain;
        this.unknown = unknown;
    }

    /// The object once it is stored.
    public ApiObject at(long revision) {
        return ApiObject.written(tree, json, revision);
    }

    /// Whether writing this value would leave the object as it is.
    ///
    /// @param stored its value; null if the object comes from a cache
    public boolean isSameAs(ApiObject current, @Nullable StoredValue stored) {
        return (stored != null && same(plain, stored.plain()))
                || same(at(current.resourceVersion()).json(), current.json());
    }

    ObjectNode tree() {
        return tree;
    }

    byte[] plain() {
        return plain;
    }

    @Nullable UnknownFields unknown() {
        return unknown;
    }

    /// Whether two texts are equal regardless of the order of fields: clients send them in any
    /// order, and an unchanged object must not create a new revision.
    ///
    /// The gateway wrote both texts, so equal objects consist of the same bytes in another order.
    /// Only texts that pass this cheap test are parsed.
    private static boolean same(byte[] left, byte[] right) {
        if (Arrays.equals(left, right)) {
            return true;
        }
        if (left.length != right.length || sum(left) != sum(right)) {
            return false;
        }
        try {
            return JsonText.parseStored(left).equals(JsonText.parseStored(right));
        } catch (IOException notJson) {
            return false;
        }
    }

    private static long sum(byte[] text) {
        long sum = 0;
        for (byte each : text) {
            sum += each;
        }
        return sum;
    }
}
