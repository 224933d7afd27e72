package io.leme.machinery.pki;

import io.leme.common.file.ReloadedFile;
import io.leme.common.tls.Identity;
import java.nio.file.Path;

/// The files of an identity.
///
/// @param certificate PEM file, readable by everyone
/// @param key PEM file with a PKCS #8 private key, readable by its owner only
public record IdentityFiles(Path certificate, Path key) {

    /// Reads the identity.
    ///
    /// @throws PkiException if a file is missing or invalid
    public Identity read() {
        return new Identity(PemFiles.certificates(certificate), PemFiles.privateKey(key));
    }

    /// Like [#read], and checks that the key belongs to the certificate.
    public Identity readPair() {
        Identity identity = read();
        if (!identity.isPair()) {
            throw new PkiException(key + " does not belong to " + certificate);
        }
        return identity;
    }

    /// Keeps the previous pair while only one of the files has been replaced.
    public ReloadedFile<Identity> reloaded() {
        return ReloadedFile.of(_ -> readPair(), certificate, key);
    }
}
