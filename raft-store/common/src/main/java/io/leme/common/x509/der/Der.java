package io.leme.common.x509.der;

import java.math.BigInteger;
import java.security.cert.CertificateParsingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;

/// An element in the Distinguished Encoding Rules, with a cursor over the elements in it. It never
/// descends by itself, so deep nesting costs nothing.
///
/// The parsers of the JDK and of BouncyCastle also take encodings that Go refuses, and encode again
/// what they have read. Names and signatures need the bytes as they came.
public final class Der {
    public static final int BOOLEAN = 0x01;
    public static final int INTEGER = 0x02;
    public static final int BIT_STRING = 0x03;
    public static final int OCTET_STRING = 0x04;
    public static final int OBJECT_IDENTIFIER = 0x06;
    public static final int SEQUENCE = 0x30;
    public static final int SET = 0x31;

    /// The tag `[0]` of a primitive element. `[n]` is this plus n.
    public static final int PRIMITIVE_0 = 0x80;

    /// The tag `[0]` of a constructed element.
    public static final int CONSTRUCTED_0 = 0xA0;

    private static final int NULL = 0x05;
    private static final int LONG_TAG = 0x1F;
    private static final int LONG_LENGTH = 0x80;
    private static final int MAX_LENGTH_BYTES = 3;
    private static final String INVALID_IDENTIFIER =
            "asn1: syntax error: invalid object identifier";

    private final byte[] bytes;
    private final int start;
    private final int contentStart;
    private final int end;
    private int position;

    private Der(byte[] bytes, int start, int contentStart, int end) {
        this.bytes = bytes;
        this.start = start;
        this.contentStart = contentStart;
        this.end = end;
        this.position = contentStart;
    }

    /// A cursor over the elements that follow each other in `bytes`.
    public static Der of(byte[] bytes) {
        return new Der(bytes, 0, 0, bytes.length);
    }

    public static void require(boolean valid, String problem) throws CertificateParsingException {
        if (!valid) {
            throw new CertificateParsingException(problem);
        }
    }

    public int tag() {
        return bytes[start] & 0xFF;
    }

    /// With tag and length.
    public byte[] encoded() {
        return Arrays.copyOfRange(bytes, start, end);
    }

    public byte[] content() {
        return Arrays.copyOfRange(bytes, contentStart, end);
    }

    public boolean hasNext() {
        return position < end;
    }

    public Der next() throws CertificateParsingException {
        int first = position;
        require((nextByte() & LONG_TAG) != LONG_TAG, "asn1: structure error: tag too large");
        int length = nextLength();
        require(length <= end - position, "asn1: syntax error: data truncated");
        position += length;
        return new Der(bytes, first, position - length, position);
    }

    public Der next(int tag) throws CertificateParsingException {
        require(!hasNext() || isNext(tag), "asn1: structure error: tags don't match");
        return next();
    }

    /// The next element, after which nothing may follow.
    public Der last(int tag) throws CertificateParsingException {
        Der element = next(tag);
        require(!hasNext(), "asn1: syntax error: trailing data");
        return element;
    }

    /// The next element, if it has this tag.
    public Optional<Der> optional(int tag) throws CertificateParsingException {
        return isNext(tag) ? Optional.of(next()) : Optional.empty();
    }

    /// The remaining elements, which must all have this tag.
    public List<Der> rest(int tag) throws CertificateParsingException {
        List<Der> elements = new ArrayList<>();
        while (hasNext()) {
            elements.add(next(tag));
        }
        return elements;
    }

    /// Reads a boolean that is false if it is left out.
    public boolean nextFlag() throws CertificateParsingException {
        if (!isNext(BOOLEAN)) {
            return false;
        }
        byte[] value = next().content();
        if (value.length != 1 || (value[0] != 0 && value[0] != -1)) {
            throw new CertificateParsingException("asn1: syntax error: invalid boolean");
        }
        return value[0] != 0;
    }

    /// Reads the optional parameters of an algorithm, and returns a cursor before them.
    public Der nextParameters() throws CertificateParsingException {
        return of(hasNext() ? next().encoded() : new byte[0]);
    }

    /// Reads a NULL, and returns false if there is none.
    public boolean nextIsNull() throws CertificateParsingException {
        return isNext(NULL) && !next().hasNext();
    }

    /// Reads an object identifier, and returns it with dots. Go allows 31 bits for each number.
    public String nextIdentifier() throws CertificateParsingException {
        Der element = next(OBJECT_IDENTIFIER);
        long number = 0;
        for (byte digit : element.content()) {
            require(number <= Integer.MAX_VALUE, INVALID_IDENTIFIER);
            number = digit < 0 ? (number | (digit & 0x7F)) << 7 : 0;
        }
        return element.identifier();
    }

    /// The content as an object identifier with numbers of any size, as policies may have them.
    public String identifier() throws CertificateParsingException {
        try {
            return ASN1ObjectIdentifier.fromContents(content()).getId();
        } catch (IllegalArgumentException malformed) {
            throw new CertificateParsingException(INVALID_IDENTIFIER, malformed);
        }
    }

    /// The content as an integer.
    public BigInteger integer() throws CertificateParsingException {
        byte[] content = content();
        if (content.length == 0 || new BigInteger(content).toByteArray().length < content.length) {
            throw new CertificateParsingException(
                    "asn1: structure error: integer not minimally-encoded");
        }
        return new BigInteger(content);
    }

    public long int64() throws CertificateParsingException {
        require(end - contentStart <= Long.BYTES, "asn1: structure error: integer too large");
        return integer().longValue();
    }

    /// The content as a string of bits, with zeros up to the end of its last byte.
    public byte[] bits() throws CertificateParsingException {
        int unused = contentStart < end ? bytes[contentStart] & 0xFF : Byte.SIZE;
        if (unused >= Byte.SIZE || (bytes[end - 1] & ((1 << unused) - 1)) != 0) {
            throw new CertificateParsingException(
                    "asn1: syntax error: invalid padding bits in BIT STRING");
        }
        return Arrays.copyOfRange(bytes, contentStart + 1, end);
    }

    /// The content as a string of bits that is a key or a signature, and so consists of bytes.
    public byte[] wholeBytes() throws CertificateParsingException {
        byte[] bits = bits();
        require(bytes[contentStart] == 0, "asn1: structure error: incomplete last byte");
        return bits;
    }

    private boolean isNext(int tag) {
        return hasNext() && (bytes[position] & 0xFF) == tag;
    }

    private int nextLength() throws CertificateParsingException {
        int first = nextByte();
        if (first < LONG_LENGTH) {
            return first;
        }
        int count = first - LONG_LENGTH;
        require(count <= MAX_LENGTH_BYTES, "asn1: structure error: length too large");
        int length = 0;
        for (int i = 0; i < count; i++) {
            length = (length << Byte.SIZE) | nextByte();
        }
        if (length < LONG_LENGTH || length >> (Byte.SIZE * (count - 1)) == 0) {
            throw new CertificateParsingException(
                    "asn1: structure error: indefinite or non-minimal length");
        }
        return length;
    }

    private int nextByte() throws CertificateParsingException {
        require(hasNext(), "asn1: syntax error: sequence truncated");
        return bytes[position++] & 0xFF;
    }
}
