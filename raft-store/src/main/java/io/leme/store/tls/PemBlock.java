package io.leme.store.tls;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A block of a PEM file. The parsers of the JDK and of BouncyCastle are not used to find blocks,
/// because the first fails on a key beside a certificate, and the second on blocks it does not
/// know.
///
/// @param label what follows `BEGIN`
/// @param body the text between the two markers
/// @param line where it begins, from 1
record PemBlock(String label, String body, int line) {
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
        List<PemBlock> blocks = new ArrayList<>();
        int line = 1;
        int counted = 0;
        for (Matcher found = BLOCK.matcher(text); found.find(); counted = found.start()) {
            line +=
                    (int)
                            text.substring(counted, found.start())
                                    .chars()
                                    .filter(each -> each == '\n')
                                    .count();
            blocks.add(new PemBlock(found.group(1), found.group(2), line));
        }
        return blocks;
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
