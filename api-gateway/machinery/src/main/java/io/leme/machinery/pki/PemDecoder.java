package io.leme.machinery.pki;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the PEM blocks in a field of an object exactly where Go's `pem.Decode` does, so that the
/// gateway decides about the block that kubectl shows. [PemFiles] is more lenient.
final class PemDecoder {
    private static final String BEGIN = "-----BEGIN ";
    private static final String END = "\n-----END ";

    /// From the label to the line feed before the end.
    private static final Pattern BLOCK =
            Pattern.compile(
                    "(?<label>[^\\n]*)-----[ \\t]*+\\r?\\n(?<headers>(?:[^\\n:]*+:[^\\n]*+\\n)*+)"
                            + "(?<body>[^:]*+)");

    private static final Pattern LINE_END = Pattern.compile("[ \\t]*+(?:\\r?\\n|\\z)");
    private static final Pattern SPACE = Pattern.compile("[ \\t\\r\\n]");

    private final String text;
    private int position;

    /// A block, without the values of its headers.
    @SuppressWarnings("ArrayRecordComponent") // Blocks are never compared.
    record Decoded(String label, boolean hasHeaders, byte[] der) {}

    /// @param field PEM in base64, as in the JSON of an object; if it is not, there is no block
    PemDecoder(String field) {
        this(base64(field).orElse(new byte[0]));
    }

    private PemDecoder(byte[] pem) {
        this.text = new String(pem, StandardCharsets.ISO_8859_1);
    }

    /// The blocks of a field that is PEM itself.
    static List<Decoded> blocksOfText(String pem) {
        var decoder = new PemDecoder(pem.getBytes(StandardCharsets.UTF_8));
        return Stream.generate(decoder::next)
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
    }

    /// Whether the text has the beginning of such a block more than once, valid or not.
    boolean hasSeveral(String label) {
        return text.indexOf(BEGIN + label) != text.lastIndexOf(BEGIN + label);
    }

    /// Skips what is no valid block.
    Optional<Decoded> next() {
        for (int end = text.indexOf(END, position); end >= 0; end = text.indexOf(END, position)) {
            String before = text.substring(position, end + 1);
            position = end + END.length();
            int begin = before.lastIndexOf(BEGIN);
            if (begin == 0 || (begin > 0 && before.charAt(begin - 1) == '\n')) {
                Optional<Decoded> block = block(before.substring(begin + BEGIN.length()));
                if (block.isPresent()) {
                    return block;
                }
            }
        }
        return Optional.empty();
    }

    /// Moves behind the last line of a valid block.
    private Optional<Decoded> block(String candidate) {
        Matcher parts = BLOCK.matcher(candidate);
        if (!parts.matches() || !text.startsWith(parts.group("label") + "-----", position)) {
            return Optional.empty();
        }
        String label = parts.group("label");
        boolean hasHeaders = !parts.group("headers").isEmpty();
        Matcher lineEnd =
                LINE_END.matcher(text).region(position + (label + "-----").length(), text.length());
        Optional<byte[]> der = base64(parts.group("body"));
        if (!lineEnd.lookingAt()
                || der.isEmpty()
                || (hasHeaders && parts.group("body").isEmpty())) {
            return Optional.empty();
        }
        position = lineEnd.end();
        return Optional.of(new Decoded(label, hasHeaders, der.get()));
    }

    /// Go needs the padding, and the JDK does not.
    private static Optional<byte[]> base64(String lines) {
        String digits = SPACE.matcher(lines).replaceAll("");
        try {
            return digits.length() % 4 == 0
                    ? Optional.of(Base64.getDecoder().decode(digits))
                    : Optional.empty();
        } catch (IllegalArgumentException noBase64) {
            return Optional.empty();
        }
    }
}
