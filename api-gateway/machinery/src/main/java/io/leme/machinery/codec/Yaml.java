package io.leme.machinery.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.dataformat.yaml.util.StringQuotingChecker;
import io.leme.machinery.codec.syntax.YamlScalar;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Pattern;

/// Encodes JSON trees as YAML.
public final class Yaml {
    private static final YAMLMapper MAPPER =
            YAMLMapper.builder(
                            YAMLFactory.builder().stringQuotingChecker(YamlQuoting.NAMES).build())
                    .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
                    .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
                    .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
                    .build();

    private Yaml() {}

    /// Must not be closed after a failure, because closing ends the document.
    public static JsonGenerator generator(OutputStream out) throws IOException {
        return new YamlQuoting(MAPPER.getFactory().createGenerator(out));
    }

    public static void write(byte[] json, OutputStream out) throws IOException {
        JsonGenerator yaml = generator(out);
        JsonText.copy(json, yaml);
        yaml.close();
    }

    public static byte[] text(ObjectNode tree) {
        var text = new ByteArrayOutputStream();
        try (JsonGenerator yaml = generator(text)) {
            MAPPER.writeValue(yaml, tree);
        } catch (IOException e) {
            throw new IllegalStateException("can't write the tree as YAML", e);
        }
        return text.toByteArray();
    }

    /// Quotes the strings that Kubernetes, or a reader of YAML 1.1 or 1.2, would read as something
    /// else. Jackson does not know all forms of numbers, times, the special keys, and the line
    /// breaks that only an escape keeps.
    static final class YamlQuoting extends JsonGeneratorDelegate {
        /// For the factory of the generator.
        static final StringQuotingChecker NAMES =
                new StringQuotingChecker.Default() {
                    @Override
                    public boolean needToQuoteName(String name) {
                        return super.needToQuoteName(name) || needsQuotes(name);
                    }
                };

        /// Dates and times; numbers in base 60, of any length, or with only underscores as digits;
        /// and the keys for merging and for a default value.
        private static final Pattern TYPED =
                Pattern.compile(
                        "\\d{4}-\\d\\d?-\\d\\d?([Tt\\s][\\d\\s:.,Z+-]*+)?"
                                + "|[-+]?(\\d[\\d_:]*+(\\.[\\d_]*+)?|\\.[\\d_]++)([eE][-+]?\\d++)?"
                                + "|[-+]?0[box][\\p{XDigit}_]++|<<|=");

        private final YAMLGenerator yaml;

        /// @param yaml leaves out quotes where it can
        YamlQuoting(YAMLGenerator yaml) {
            super(yaml, false);
            this.yaml = yaml;
        }

        @Override
        public void writeString(String text) throws IOException {
            yaml.configure(YAMLGenerator.Feature.MINIMIZE_QUOTES, !needsQuotes(text));
            yaml.writeString(text);
        }

        @Override
        public void writeString(char[] text, int offset, int length) throws IOException {
            writeString(new String(text, offset, length));
        }

        @Override
        public void writeNumber(double value) throws IOException {
            writeNumber(Double.toString(value));
        }

        @Override
        public void writeNumber(float value) throws IOException {
            writeNumber(Float.toString(value));
        }

        @Override
        public void writeNumber(BigDecimal value) throws IOException {
            writeNumber(value.toString());
        }

        /// YAML 1.1 reads an exponent only with a sign, and after a decimal point.
        @Override
        public void writeNumber(String number) throws IOException {
            String[] parts = number.toLowerCase(Locale.ROOT).split("e", 2);
            if (parts.length == 1) {
                yaml.writeNumber(number);
                return;
            }
            String point = parts[0].contains(".") ? "" : ".0";
            String sign = Character.isDigit(parts[1].charAt(0)) ? "+" : "";
            yaml.writeNumber(parts[0] + point + "e" + sign + parts[1]);
        }

        private static boolean needsQuotes(String text) {
            return !YamlScalar.isString(text)
                    || TYPED.matcher(text).matches()
                    || text.indexOf('\u0085') >= 0
                    || text.indexOf('\u2028') >= 0
                    || text.indexOf('\u2029') >= 0;
        }
    }
}
