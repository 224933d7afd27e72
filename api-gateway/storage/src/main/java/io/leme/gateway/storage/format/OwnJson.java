package io.leme.gateway.storage.format;

import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.text.JsonCursor;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.zip.CRC32C;

/// Recognizes the text that the gateway writes for a kind, which can be served without a tree.
///
/// A text that only looks like it would break every list that it is sent in. So each is checked in
/// one pass, unless its checksum says that this gateway has just written or checked it.
///
/// Threads: any.
final class OwnJson {
    private static final int REMEMBERED_TEXTS = 512;

    private final byte[] prefix;
    private final CompactText.Series texts;

    /// Length and checksum of recent texts; the checksum chooses the slot.
    private final AtomicLongArray remembered = new AtomicLongArray(REMEMBERED_TEXTS);

    /// @param prefix of all such texts
    OwnJson(String prefix, ObjectSchema schema) {
        this.prefix = prefix.getBytes(StandardCharsets.UTF_8);
        this.texts = new CompactText.Series(schema);
    }

    boolean recognizes(byte[] text) {
        if (!hasOwnForm(text)) {
            return false;
        }
        long fingerprint = fingerprint(text);
        if (remembered.getOpaque(slot(fingerprint)) != fingerprint) {
            if (!fits(text)) {
                return false;
            }
            remembered.setOpaque(slot(fingerprint), fingerprint);
        }
        return true;
    }

    /// Whether a text begins and ends like those that are recognized.
    boolean hasOwnForm(byte[] text) {
        return text.length > prefix.length
                && text[text.length - 1] == '}'
                && Arrays.equals(text, 0, prefix.length, prefix, 0, prefix.length);
    }

    void remember(byte[] text) {
        long fingerprint = fingerprint(text);
        remembered.setOpaque(slot(fingerprint), fingerprint);
    }

    private static long fingerprint(byte[] text) {
        var checksum = new CRC32C();
        checksum.update(text);
        return ((long) text.length << Integer.SIZE) | checksum.getValue();
    }

    private static int slot(long fingerprint) {
        return Math.floorMod(fingerprint, REMEMBERED_TEXTS);
    }

    /// Whether the text is one object with known fields only, and without a resourceVersion.
    private boolean fits(byte[] text) {
        CompactText.Verdict verdict = texts.check(text);
        var cursor = new JsonCursor(text, 0);
        return verdict != CompactText.Verdict.UNFIT
                && cursor.find("metadata")
                && cursor.peek() == '{'
                && (verdict == CompactText.Verdict.FITS_WITHOUT_VERSION
                        || !cursor.find("resourceVersion"));
    }
}
