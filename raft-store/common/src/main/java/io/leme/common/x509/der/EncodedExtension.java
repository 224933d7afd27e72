package io.leme.common.x509.der;

import java.security.cert.CertificateParsingException;

/// An extension of a certificate or a signing request, whose value is not parsed yet.
public final class EncodedExtension {
    private final String type;
    private final boolean critical;
    private final byte[] value;

    public EncodedExtension(Der extension) throws CertificateParsingException {
        this.type = extension.nextIdentifier();
        this.critical = extension.nextFlag();
        this.value = extension.next(Der.OCTET_STRING).content();
    }

    /// An object identifier with dots.
    public String type() {
        return type;
    }

    public byte[] value() {
        return value.clone();
    }

    public boolean isCritical() {
        return critical;
    }

    /// The first element of the value.
    public Der element(int tag) throws CertificateParsingException {
        return Der.of(value).next(tag);
    }
}
