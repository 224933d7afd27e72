package io.leme.common.x509.der;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.security.cert.CertificateParsingException;
import java.util.Optional;
import java.util.regex.Pattern;

/// The string types that Go knows, with the characters that it allows in them.
public enum StringType {
    UTF8(0x0C, UTF_8, ".", "asn1: invalid UTF-8 string"),
    NUMERIC(0x12, US_ASCII, "[0-9 ]", "invalid NumericString"),
    PRINTABLE(0x13, US_ASCII, "[\\p{Alnum} '()+,./:=?*&-]", "invalid PrintableString"),
    T61(0x14, ISO_8859_1, ".", "invalid T61String"),
    IA5(0x16, US_ASCII, ".", "invalid IA5String"),
    BMP(0x1E, UTF_16BE, "[\\x00-\\x{FDCF}\\x{FDF0}-\\x{FFFD}]", "invalid BMPString");

    private final int tag;
    private final Charset charset;
    private final Pattern allowed;
    private final String problem;

    StringType(int tag, Charset charset, String character, String problem) {
        this.tag = tag;
        this.charset = charset;
        this.allowed = Pattern.compile(character + "*+", Pattern.DOTALL);
        this.problem = problem;
    }

    /// Returns nothing for an element of another type.
    public static Optional<String> decode(Der element) throws CertificateParsingException {
        for (StringType type : values()) {
            if (type.tag == element.tag()) {
                return Optional.of(type.read(element));
            }
        }
        return Optional.empty();
    }

    /// Reads an element with any tag as this type. A zero at the end terminates a BMPString.
    public String read(Der element) throws CertificateParsingException {
        try {
            var text = charset.newDecoder().decode(ByteBuffer.wrap(element.content())).toString();
            Der.require(allowed.matcher(text).matches(), problem);
            return this == BMP && text.endsWith("\0") ? text.substring(0, text.length() - 1) : text;
        } catch (CharacterCodingException malformed) {
            throw new CertificateParsingException(problem, malformed);
        }
    }
}
