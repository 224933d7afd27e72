package io.leme.common.x509.der;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.util.Optional;
import java.util.function.IntPredicate;

/// Decodes the string types that Go knows.
public final class DerStrings {
    private static final int UTF8 = 0x0C;
    private static final int NUMERIC = 0x12;
    private static final int PRINTABLE = 0x13;
    private static final int T61 = 0x14;
    private static final int IA5 = 0x16;
    private static final int BMP = 0x1E;

    /// Go allows `*` and `&` beyond the standard, because certificates in use have them.
    private static final String PRINTABLE_SIGNS = " '()+,-./:=?*&";

    private DerStrings() {}

    /// Empty for an element of another type.
    ///
    /// @throws CertificateParsingException for content that its type does not allow
    public static Optional<String> decode(Der element) throws CertificateParsingException {
        return switch (element.tag()) {
            case UTF8 -> Optional.of(utf8(element));
            case NUMERIC ->
                    Optional.of(only(latin1(element), DerStrings::isNumeric, "NumericString"));
            case PRINTABLE ->
                    Optional.of(only(latin1(element), DerStrings::isPrintable, "PrintableString"));
            case T61 -> Optional.of(latin1(element));
            case IA5 -> Optional.of(ascii(element));
            case BMP -> Optional.of(basicPlane(element));
            default -> Optional.empty();
        };
    }

    /// The content of an element with any tag as an IA5String.
    public static String ascii(Der element) throws CertificateParsingException {
        return only(latin1(element), each -> each <= Byte.MAX_VALUE, "IA5String");
    }

    private static String latin1(Der element) {
        return new String(element.content(), StandardCharsets.ISO_8859_1);
    }

    private static String utf8(Der element) throws CertificateParsingException {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(element.content()))
                    .toString();
        } catch (CharacterCodingException malformed) {
            throw new CertificateParsingException("asn1: invalid UTF-8 string", malformed);
        }
    }

    /// A zero at the end is a terminator.
    private static String basicPlane(Der element) throws CertificateParsingException {
        byte[] content = element.content();
        if (content.length % Character.BYTES != 0) {
            throw new CertificateParsingException("invalid BMPString");
        }
        String text = ByteBuffer.wrap(content).asCharBuffer().toString();
        return only(
                text.endsWith("\0") ? text.substring(0, text.length() - 1) : text,
                DerStrings::isCharacter,
                "BMPString");
    }

    private static boolean isCharacter(int unit) {
        boolean reserved = unit >= 0xFFFE || (unit >= 0xFDD0 && unit <= 0xFDEF);
        return !reserved && !Character.isSurrogate((char) unit);
    }

    private static boolean isNumeric(int each) {
        return each == ' ' || (each >= '0' && each <= '9');
    }

    private static boolean isPrintable(int each) {
        return each <= Byte.MAX_VALUE
                && (Character.isLetterOrDigit(each) || PRINTABLE_SIGNS.indexOf(each) >= 0);
    }

    private static String only(String text, IntPredicate allowed, String type)
            throws CertificateParsingException {
        for (int i = 0; i < text.length(); i++) {
            if (!allowed.test(text.charAt(i))) {
                throw new CertificateParsingException("invalid " + type);
            }
        }
        return text;
    }
}
