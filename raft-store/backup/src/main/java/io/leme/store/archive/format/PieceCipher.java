package io.leme.store.archive.format;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/// Encrypts the compressed content of pieces. Used by several threads.
public interface PieceCipher {
    /// Writes plain pieces, and reads only such.
    PieceCipher NONE =
            new PieceCipher() {
                @Override
                public String keyId() {
                    return "";
                }

                @Override
                public OutputStream encrypt(OutputStream target, byte[] header) {
                    return target;
                }

                @Override
                public InputStream decrypt(String keyId, InputStream source, byte[] header)
                        throws IOException {
                    if (!keyId.isEmpty()) {
                        throw new MissingKeyException("it is encrypted, and no key was given");
                    }
                    return source;
                }
            };

    /// Names the key of new pieces in their header, which is not encrypted. Empty for none.
    String keyId();

    /// Closing the result ends the ciphertext, and may close `target`.
    ///
    /// @param header of the piece, with its name; to be authenticated
    OutputStream encrypt(OutputStream target, byte[] header) throws IOException;

    /// @param keyId from the header of the piece
    /// @throws IOException when that key is not known. The message follows `cannot be read: `.
    InputStream decrypt(String keyId, InputStream source, byte[] header) throws IOException;
}
