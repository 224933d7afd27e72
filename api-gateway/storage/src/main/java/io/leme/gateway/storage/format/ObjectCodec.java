package io.leme.gateway.storage.format;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Converts between the plain bytes of a kind and the JSON that is served.
sealed interface ObjectCodec permits BuiltInCodec, JsonCodec {
    /// @param json compact text of the served object, without a resourceVersion
    /// @param unknown null if the value has no unknown fields
    /// @param outdated whether any update should rewrite the value
    @SuppressWarnings("ArrayRecordComponent") // Nobody compares contents.
    record Content(byte[] json, @Nullable UnknownFields unknown, boolean outdated) {
        /// @param shown modified: its resourceVersion is removed
        static Content of(ObjectNode shown, @Nullable UnknownFields unknown, boolean outdated) {
            return new Content(ObjectValues.text(shown), unknown, outdated);
        }
    }

    /// @throws IOException if the bytes are no object of the kind
    Content decode(byte[] plain) throws IOException;

    /// @param object not changed
    /// @param json its text
    /// @param unknown those of the value that is replaced
    /// @return the plain bytes; empty if they are `json`
    Optional<byte[]> encode(ObjectNode object, byte[] json, @Nullable UnknownFields unknown);

    /// Like [#encode], in an encoding that takes less room than the usual one.
    ///
    /// @return empty if there is none
    Optional<byte[]> encodeSmaller(ObjectNode object, @Nullable UnknownFields unknown);

    /// Recognizes the texts that [#decode] returns unchanged.
    OwnJson ownJson();
}
