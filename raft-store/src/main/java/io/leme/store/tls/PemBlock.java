package io.leme.store.tls;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/// A block of a PEM file. The parsers of the JDK and of BouncyCastle are not used to find blocks,
/// because the first fails on a key beside a certificate, and the second on blocks it does not
/// know.
///
/// @param label what follows `BEGIN`
/// @param body the text between the two markers
record PemBlock(String label, String body) {
    /// A block begins a line, or follows the previous one. Thus one that is commented out is none.
    private static final Pattern BLOCK =
            Pattern.compile(
                    "(?:^|(?<=-----)|(?<=\\xEF\\xBB\\xBF))[ \\t]*-----BEGIN ([A-Z0-9 ]+)-----"
                            + "((?:[^-]|-(?!----))*+)-----END \\1-----",
                    Pattern.MULTILINE);

    /// The blocks of a file in their order. Text around them, indentation, the kind of line ends
    /// and a byte order mark of UTF-8 or UTF-16 make no difference.
    static List<PemBlock> all(byte[] file) {
        boolean wide = file.length > 1 && (file[0] & 0xFE) == 0xFE && (file[1] & 0xFE) == 0xFE;
        String text =
                new String(file, wide ? StandardCharsets.UTF_16 : StandardCharsets.ISO_8859_1);
        return BLOCK.matcher(text)
                .results()
                .map(found -> new PemBlock(found.group(1), found.group(2)))
                .toList();
    }

    /// Whether this is a key with a password, in the format of PKCS #8 or of OpenSSL.
    boolean isEncrypted() {
        return label.startsWith("ENCRYPTED") || body.contains("4,ENCRYPTED");
    }

    /// @throws IllegalArgumentException when the body is not Base64
    byte[] der() {
        return Base64.getDecoder().decode(body.replaceAll("(?m)^.*:.*$|\\s", ""));
    }
}
