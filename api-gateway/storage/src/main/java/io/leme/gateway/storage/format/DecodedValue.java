package io.leme.gateway.storage.format;

import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.ProtobufReader;
import org.jspecify.annotations.Nullable;

/// A value of the store that has been read.
public final class DecodedValue {
    private final ApiObject object;
    private final byte[] plain;
    private final @Nullable UnknownFields unknown;
    private final boolean stale;

    DecodedValue(ApiObject object, byte[] plain, @Nullable UnknownFields unknown, boolean stale) {
        this.object = object;
        this.plain = plain;
        this.unknown = unknown;
        this.stale = stale;
    }

    /// A placeholder if the value can't be read.
    public ApiObject object() {
        return object;
    }

    /// Whether an update has to write even if it changes nothing, because the value has an old key
    /// or an outdated version.
    public boolean isStale() {
        return stale;
    }

    public boolean isProtobuf() {
        return ProtobufReader.recognizes(plain);
    }

    byte[] plain() {
        return plain;
    }

    @Nullable UnknownFields unknown() {
        return unknown;
    }
}
