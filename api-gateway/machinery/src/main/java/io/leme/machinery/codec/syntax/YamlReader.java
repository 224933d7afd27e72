package io.leme.machinery.codec.syntax;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.machinery.meta.status.ErrorLimits;
import io.leme.machinery.meta.status.GoText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.UnicodeReader;

/// Reads YAML as kube-apiserver does: the first document, in UTF-8 or UTF-16, with anchors, aliases
/// and merge keys. [YamlScalar] has the types of values.
public final class YamlReader {
    private static final String MERGE_KEY = "<<";

    private final Parser parser;
    private final TreeMeter meter;
    private final YamlAnchors anchors;
    private final Mode mode;
    private final List<String> duplicates = new ArrayList<>();
    private int depth;

    /// What is read. A file of settings may have only one document, because others would be
    /// ignored.
    enum Mode {
        OBJECT,
        /// A fraction such as `1.30` keeps its digits, and is no double.
        SETTINGS,
        /// Every scalar that is not null is the text that was typed.
        TEXTS
    }

    private YamlReader(Parser parser, TreeMeter meter, Mode mode) {
        this.mode = mode;
        this.meter = meter;
        this.anchors = new YamlAnchors(meter);
        this.parser = parser;
    }

    /// @throws IOException with the text of an error in Kubernetes
    public static TreeReader.Read read(byte[] body) throws IOException {
        return read(body, Mode.OBJECT);
    }

    static TreeReader.Read read(byte[] body, Mode mode) throws IOException {
        String text;
        try (var reader = new UnicodeReader(new ByteArrayInputStream(body))) {
            text = reader.readAllAsString();
        } catch (CharacterCodingException broken) {
            throw new IOException("yaml: invalid UTF-8 or UTF-16", broken);
        }
        var tabs = new YamlTabs(text);
        var meter = new TreeMeter();
        while (true) {
            try {
                meter.restart();
                return parse(tabs.text(), meter, mode);
            } catch (MarkedYAMLException broken) {
                if (!tabs.replace(broken)) {
                    throw new IOException(YamlErrors.text(broken), broken);
                }
            } catch (YAMLException broken) {
                throw new IOException("yaml: " + broken.getMessage(), broken);
            } catch (NumberFormatException broken) {
                // SnakeYAML does not check for an escape that is cut off, or too large for an int.
                throw new IOException(YamlScalar.INVALID_ESCAPE, broken);
            }
        }
    }

    private static TreeReader.Read parse(String text, TreeMeter meter, Mode mode)
            throws IOException {
        var options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        var parser = new ParserImpl(new YamlInput(text), options);
        var reader = new YamlReader(parser, meter, mode);
        parser.getEvent();
        if (parser.checkEvent(Event.ID.StreamEnd)) {
            return new TreeReader.Read(JsonNodeFactory.instance.objectNode(), List.of());
        }
        parser.getEvent();
        JsonNode tree = reader.value();
        if (mode != Mode.OBJECT) {
            reader.requireNoFurtherDocument();
        }
        boolean empty = tree.isNull();
        return new TreeReader.Read(
                empty ? JsonNodeFactory.instance.objectNode() : tree,
                List.copyOf(reader.duplicates));
    }

    /// Accepts empty documents, as after a closing `---`.
    private void requireNoFurtherDocument() throws IOException {
        parser.getEvent();
        while (parser.checkEvent(Event.ID.DocumentStart)) {
            int line = parser.getEvent().getStartMark().getLine() + 1;
            if (!value().isNull()) {
                throw new IOException(
                        "line " + line + ": a second document begins; merge it into the first");
            }
            parser.getEvent();
        }
    }

    private JsonNode value() throws IOException {
        Event event = parser.getEvent();
        if (event instanceof AliasEvent alias) {
            return anchors.copy(alias.getAnchor(), depth);
        }
        String anchor = event instanceof NodeEvent node ? node.getAnchor() : null;
        if (anchor != null) {
            anchors.begin(anchor);
        }
        JsonNode value =
                switch (event) {
                    case ScalarEvent scalar -> scalar(scalar);
                    case MappingStartEvent _ -> mapping();
                    case SequenceStartEvent _ -> sequence();
                    default -> throw new IOException("yaml: unexpected " + event.getEventId());
                };
        if (anchor != null) {
            anchors.define(anchor, value);
        }
        return value;
    }

    private JsonNode scalar(ScalarEvent scalar) throws IOException {
        JsonNode value = YamlScalar.value(scalar);
        if (mode == Mode.TEXTS && !value.isNull() && !value.isTextual()) {
            return TextNode.valueOf(scalar.getValue());
        }
        return mode == Mode.SETTINGS && value.isDouble()
                ? DecimalNode.valueOf(new BigDecimal(scalar.getValue().replace("_", "")))
                : value;
    }

    private ObjectNode mapping() throws IOException {
        requireDepth();
        meter.add(TreeMeter.OBJECT_BYTES);
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        List<JsonNode> merged = new ArrayList<>(0);
        while (!parser.checkEvent(Event.ID.MappingEnd)) {
            boolean merges =
                    parser.peekEvent() instanceof ScalarEvent scalar
                            && scalar.isPlain()
                            && scalar.getValue().equals(MERGE_KEY);
            depth++;
            meter.add(TreeMeter.VALUE_BYTES);
            String key = YamlScalar.key(value());
            int line = parser.peekEvent().getStartMark().getLine() + 1;
            JsonNode value = value();
            if (merges) {
                merged.add(value);
            } else if (object.replace(key, value) != null
                    && duplicates.size() < ErrorLimits.MAX_PROBLEMS) {
                duplicates.add(
                        "line %s: key %s already set in map"
                                .formatted(line, GoText.quoted(ErrorLimits.path(key))));
            }
            depth--;
        }
        parser.getEvent();
        for (JsonNode each : merged) {
            YamlAnchors.merge(object, each);
        }
        return object;
    }

    private ArrayNode sequence() throws IOException {
        requireDepth();
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        while (!parser.checkEvent(Event.ID.SequenceEnd)) {
            depth++;
            JsonNode element = value();
            meter.add(TreeMeter.VALUE_BYTES + (element.isObject() ? TreeMeter.ELEMENT_BYTES : 0));
            array.add(element);
            depth--;
        }
        parser.getEvent();
        return array;
    }

    private void requireDepth() throws IOException {
        if (depth >= TreeReader.MAX_DEPTH) {
            throw new IOException("exceeded max depth");
        }
    }

    /// A YAML text in which people have aligned values with tabs. YAML allows that everywhere but
    /// in the indentation, and the parser does not: it stops at the first. So each tab at which it
    /// has stopped is replaced by a space. Tabs in texts stay, because the parser reads over them.
    static final class YamlTabs {
        /// All attempts together read at most this many characters.
        private static final long MAX_READ = 64L * 1024 * 1024;

        private final StringBuilder text;
        private long read;

        YamlTabs(String text) {
            this.text = new StringBuilder(text);
        }

        String text() {
            return text.toString();
        }

        /// Replaces the tab at which the parser has stopped; false if there is another reason, or
        /// the tab indents a line.
        boolean replace(MarkedYAMLException stop) {
            Mark mark = stop.getProblemMark();
            read += text.length();
            if (mark == null || read > MAX_READ) {
                return false;
            }
            int at = text.offsetByCodePoints(0, Math.min(mark.getIndex(), codePoints()));
            if (at >= text.length() || text.charAt(at) != '\t' || indents(at)) {
                return false;
            }
            text.setCharAt(at, ' ');
            return true;
        }

        private int codePoints() {
            return text.codePointCount(0, text.length());
        }

        private boolean indents(int at) {
            for (int i = at - 1; i >= 0 && text.charAt(i) != '\n'; i--) {
                if (!Character.isWhitespace(text.charAt(i))) {
                    return false;
                }
            }
            return true;
        }
    }
}
