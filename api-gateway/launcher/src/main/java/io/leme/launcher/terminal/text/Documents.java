package io.leme.launcher.terminal.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.cli.Printable;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.Yaml;
import io.leme.machinery.meta.JsonFields;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// Writes objects as JSON or YAML, with sorted fields as kubectl does.
public final class Documents {
    private static final Pattern EMPTY = Pattern.compile("([{\\[]) ([}\\]],?)$");

    private Documents() {}

    public static void json(ObjectNode document, Output out) {
        String text =
                new String(JsonText.pretty(JsonFields.sorted(document)), StandardCharsets.UTF_8);
        Printable.json(text).lines().map(Documents::asInKubectl).forEach(out::line);
    }

    /// One line of a stream of objects, with the fields in their own order.
    public static void jsonLine(JsonNode document, Output out) {
        out.line(Printable.json(new String(JsonText.compact(document), StandardCharsets.UTF_8)));
    }

    /// kubectl indents by four spaces, and has none within an empty object or list.
    private static String asInKubectl(String line) {
        return " ".repeat(line.length() - line.stripLeading().length())
                + EMPTY.matcher(line).replaceFirst("$1$2");
    }

    /// The encoder quotes and escapes the texts that have control characters.
    public static void yaml(ObjectNode document, Output out) {
        byte[] text = Yaml.text((ObjectNode) JsonFields.sorted(document));
        out.print(new String(text, StandardCharsets.UTF_8));
    }
}
