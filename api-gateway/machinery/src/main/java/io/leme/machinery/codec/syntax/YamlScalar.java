package io.leme.machinery.codec.syntax;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BigIntegerNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.events.ScalarEvent;

/// The types of scalars, as Kubernetes' YAML library finds them: those of YAML 1.1, where `y` and
/// `off` are booleans, with the octal numbers of 1.2. Dates stay texts.
public final class YamlScalar {
    static final String INVALID_ESCAPE = "yaml: found invalid Unicode character escape code";

    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");
    private static final Set<String> TRUE =
            Set.of("y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON");
    private static final Set<String> FALSE =
            Set.of("n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF");
    private static final Pattern INFINITE =
            Pattern.compile("[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)");
    private static final Pattern FLOAT =
            Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?");
    private static final Pattern WHOLE =
            Pattern.compile(
                    "([-+]?)(?:0[xX]([0-9a-fA-F]+)|0[bB]([01]+)|0[oO]?([0-7]+)|(0|[1-9][0-9]*))");
    private static final int MAX_DIGITS = 1000;

    private YamlScalar() {}

    /// @throws IOException if the text does not fit its tag, or has no form in JSON
    static JsonNode value(ScalarEvent scalar) throws IOException {
        String text = scalar.getValue();
        if (scalar.isDQuoted() && hasLoneSurrogate(text)) {
            throw new IOException(INVALID_ESCAPE);
        }
        String tag = Optional.ofNullable(scalar.getTag()).orElse("");
        if (tag.equals("tag:yaml.org,2002:binary")) {
            return TextNode.valueOf(decoded(text));
        }
        boolean typed = tag.startsWith("tag:yaml.org,2002:") && !tag.endsWith(":str");
        return typed || (tag.isEmpty() && scalar.isPlain()) ? plain(text) : TextNode.valueOf(text);
    }

    /// Two names that differ only in such halves would have one key in the store.
    private static boolean hasLoneSurrogate(String text) {
        return text.codePoints().anyMatch(each -> Character.getType(each) == Character.SURROGATE);
    }

    /// Whether a text without quotes is read as a string.
    public static boolean isString(String text) {
        try {
            return plain(text).isTextual();
        } catch (IOException infinite) {
            return false;
        }
    }

    /// The usual spelling of the boolean or number that a text without quotes stands for, such as
    /// `true` for `yes`; any other text as it is.
    public static String canonical(String text) {
        try {
            JsonNode value = plain(text);
            return value.isBoolean() || value.isIntegralNumber() ? value.asText() : text;
        } catch (IOException infinite) {
            return text;
        }
    }

    private static String decoded(String text) throws IOException {
        try {
            return new String(Base64.getMimeDecoder().decode(text), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException broken) {
            throw new IOException("yaml: !!binary value contains invalid base64 data", broken);
        }
    }

    private static JsonNode plain(String text) throws IOException {
        if (NULLS.contains(text)) {
            return NullNode.instance;
        }
        if (TRUE.contains(text) || FALSE.contains(text)) {
            return BooleanNode.valueOf(TRUE.contains(text));
        }
        if (INFINITE.matcher(text).matches()) {
            throw new IOException("json: unsupported value: " + text);
        }
        return startsNumber(text) ? number(text) : TextNode.valueOf(text);
    }

    private static boolean startsNumber(String text) {
        char first = text.charAt(0);
        return first == '-' || first == '+' || first == '.' || Character.isDigit(first);
    }

    private static JsonNode number(String text) throws IOException {
        String digits = text.replace("_", "");
        if (digits.length() > MAX_DIGITS) {
            return TextNode.valueOf(text);
        }
        var whole = WHOLE.matcher(digits);
        if (whole.matches()) {
            int[] bases = {16, 2, 8, 10};
            for (int i = 0; i < bases.length; i++) {
                String group = whole.group(i + 2);
                if (group != null) {
                    return whole(new BigInteger(whole.group(1) + group, bases[i]));
                }
            }
        }
        if (!FLOAT.matcher(digits).matches()) {
            return TextNode.valueOf(text);
        }
        double value = Double.parseDouble(digits);
        if (!Double.isFinite(value)) {
            throw new IOException("json: unsupported value: " + text);
        }
        boolean isWhole = value == Math.rint(value) && Math.abs(value) < Long.MAX_VALUE;
        return isWhole
                ? whole(new BigDecimal(value).toBigIntegerExact())
                : DoubleNode.valueOf(value);
    }

    private static JsonNode whole(BigInteger value) {
        return value.bitLength() < Long.SIZE
                ? WholeNumbers.of(value.longValue())
                : BigIntegerNode.valueOf(value);
    }

    /// The name of the field that a key stands for.
    ///
    /// @throws IOException if it has none
    static String key(JsonNode key) throws IOException {
        if (key.isNull() || key.isContainerNode()) {
            throw new IOException("yaml: invalid map key: " + key);
        }
        return key.asText();
    }
}
