package io.leme.common.pem;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// A block of a PEM file. The parsers of the JDK and of BouncyCastle are not used to find blocks,
/// because the first fails on a key beside a certificate, and the second on blocks it does not
/// know.
///
/// @param label what follows `BEGIN`
/// @param body the text between the two markers
/// @param line where it begins, from 1
public record PemBlock(String label, String body, int line) {
    /// A block begins a line, or follows the previous one or a byte order mark. Thus one that is
    /// commented out is none.
    private static final Pattern BLOCK =
            Pattern.compile(
                    "(?:^|(?<=-----|\\xEF\\xBB\\xBF|\\x{FEFF}))[ \\t]*-----BEGIN ([A-Z0-9 ]+)-----"
                            + "((?:[^-]|-(?!----))*+)-----END \\1-----",
                    Pattern.MULTILINE);

    private static final Pattern MARKER =
            Pattern.compile("(?:\\xEF\\xBB\\xBF|\\x{FEFF})?[ \\t]*-{3,}(BEGIN|END)");

    /// The blocks of a file in UTF-16 with a byte order mark, or any encoding that extends ASCII.
    public static List<PemBlock> all(byte[] file) {
        return all(decode(file));
    }

    private static String decode(byte[] file) {
        boolean wide = file.length > 1 && (file[0] & 0xFE) == 0xFE && (file[1] & 0xFE) == 0xFE;
        return new String(file, wide ? StandardCharsets.UTF_16 : StandardCharsets.ISO_8859_1);
    }

    /// The first line, from 1, with a marker that belongs to no complete block.
    static OptionalInt firstIncomplete(byte[] file) {
        List<String> outside =
                BLOCK.matcher(decode(file))
                        .replaceAll(block -> block.group().replaceAll("[^\n]+", ""))
                        .lines()
                        .toList();
        return IntStream.rangeClosed(1, outside.size())
                .filter(line -> MARKER.matcher(outside.get(line - 1)).lookingAt())
                .findFirst();
    }

    /// The blocks in their order. Text around them, indentation and the kind of line ends make no
    /// difference.
    public static List<PemBlock> all(String text) {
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

    /// Whether this holds certificates: one, or a bundle of PKCS #7.
    public boolean isCertificate() {
        return label.matches("(X509 )?CERTIFICATE|PKCS7");
    }

    public boolean isPrivateKey() {
        return label.endsWith("PRIVATE KEY");
    }

    /// Whether this is a key with a password, in the format of PKCS #8 or of OpenSSL.
    public boolean isEncrypted() {
        return label.startsWith("ENCRYPTED") || body.contains("4,ENCRYPTED");
    }

    /// @throws IllegalArgumentException when the body is not Base64
    public byte[] der() {
        return Base64.getDecoder().decode(body.replaceAll("(?m)^.*:.*$|\\s", ""));
    }

    /// Encodes a block, with the line length of OpenSSL.
    public static String text(String label, byte[] der) {
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }
}
