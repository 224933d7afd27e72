package io.leme.common.pem;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.MatchResult;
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

    private static final String END = "\n-----END ";
    private static final Pattern STRICT_BLOCK =
            Pattern.compile(
                    "(?s)-----BEGIN ([^\\n]*)-----[ \\t]*+\\r?\\n(.*)(?<=\\n)"
                            + "-----END \\1-----[ \\t]*+(?:\\r?\\n)?");
    private static final Pattern HEADERS = Pattern.compile("\\A(?:[^\\n:]*+:[^\\n]*+\\n)*+");

    /// Go gives up at a block whose `END` line it has read as a header.
    private static final Pattern ONLY_HEADERS =
            Pattern.compile("[^\\n]*-----[ \\t]*+\\r?\\n(?:[^\\n:]*+:[^\\n]*+\\n?)++");

    /// The blocks of a file in UTF-16 with a byte order mark, or any encoding that extends ASCII.
    /// Text around them, indentation and the kind of line ends make no difference.
    public static List<PemBlock> all(byte[] file) {
        String text = decode(file);
        return blocks(text, BLOCK.matcher(text).results().toList());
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

    /// Finds blocks exactly where Go's `pem.Decode` does, so that the gateway decides about the
    /// block of an object that kubectl shows. All of them are valid Base64.
    public static List<PemBlock> strict(byte[] pem) {
        String text = new String(pem, StandardCharsets.ISO_8859_1);
        List<MatchResult> found = new ArrayList<>();
        Matcher block = STRICT_BLOCK.matcher(text);
        int from = 0;
        for (int end = text.indexOf(END); end >= 0; end = text.indexOf(END, from)) {
            int begin = from + text.substring(from, end).lastIndexOf("-----BEGIN ");
            boolean beginsLine = begin == from || (begin > from && text.charAt(begin - 1) == '\n');
            from = end + END.length();
            int lineFeed = text.indexOf('\n', from);
            int to = lineFeed < 0 ? text.length() : lineFeed + 1;
            if (beginsLine && ONLY_HEADERS.matcher(text).region(begin, to).matches()) {
                break;
            }
            if (beginsLine && block.region(begin, to).matches() && isStrictBody(block.group(2))) {
                found.add(block.toMatchResult());
                from = to;
            }
        }
        return blocks(text, found);
    }

    /// Go needs a line after the headers, and the padding that the JDK can do without.
    private static boolean isStrictBody(String body) {
        String lines = HEADERS.matcher(body).replaceFirst("");
        String digits = lines.replaceAll("[ \\t\\r\\n]", "");
        return lines.isEmpty() == body.isEmpty()
                && digits.length() % 4 == 0
                && digits.matches("[A-Za-z0-9+/]*+={0,2}");
    }

    private static List<PemBlock> blocks(String text, List<MatchResult> found) {
        List<PemBlock> blocks = new ArrayList<>();
        int line = 1;
        int counted = 0;
        for (MatchResult each : found) {
            while (counted < each.start()) {
                line += text.charAt(counted++) == '\n' ? 1 : 0;
            }
            blocks.add(new PemBlock(each.group(1), each.group(2), line));
        }
        return blocks;
    }

    public boolean hasHeaders() {
        return body.contains(":");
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
        // A carriage return ends a header only in a block without line feeds.
        String lines = body.contains("\n") ? body : body.replace('\r', '\n');
        return Base64.getDecoder().decode(lines.replaceAll("(?md)^.*:.*$|\\s", ""));
    }

    /// Encodes a block, with the line length of OpenSSL.
    public static String text(String label, byte[] der) {
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }
}
