package io.leme.machinery.codec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.BufferRecycler;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import com.fasterxml.jackson.core.util.RecyclerPool;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.leme.machinery.codec.syntax.JsonParsers;
import io.leme.machinery.codec.text.SplicedText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Writes and reads the JSON text of trees, in UTF-8.
///
/// Whole numbers of any size and fractions keep their value, and neither is ever converted to the
/// other.
public final class JsonText {
    /// The parsers and generators of all threads share their buffers. Those that Jackson keeps for
    /// each thread would be used once, because each request has a thread of its own.
    static final RecyclerPool<BufferRecycler> BUFFERS = JsonRecyclerPools.newBoundedPool(64);

    private static final JsonMapper MAPPER =
            JsonMapper.builder(JsonFactory.builder().recyclerPool(BUFFERS).build()).build();
    private static final JsonParsers PARSERS = new JsonParsers();
    private static final ObjectWriter PRETTY = MAPPER.writer(printer());

    private JsonText() {}

    /// Without white space; the unchanged parts of a [TextTree] are copied from its text. The data
    /// of a ControllerRevision gets the escapes of [GoJson].
    public static byte[] compact(JsonNode tree) {
        try {
            var text = new SplicedText();
            MAPPER.writeValue(text, isRevision(tree) ? withGoEscapes(tree) : tree);
            return text.toByteArray();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static boolean isRevision(JsonNode tree) {
        return "ControllerRevision".equals(tree.path("kind").textValue())
                && tree.hasNonNull("data");
    }

    /// Controllers compare the data byte by byte with what Go's encoder writes, and would replace
    /// all pods if it differed.
    private static ObjectNode withGoEscapes(JsonNode revision) {
        ObjectNode copy = MAPPER.createObjectNode();
        revision.forEachEntry(copy::set);
        String data = new String(GoJson.of(revision.get("data")), StandardCharsets.UTF_8);
        return copy.putRawValue("data", new RawValue(data));
    }

    /// A compact text as the body of a response, which ends in a line feed in Kubernetes.
    public static byte[] line(byte[] compact) {
        byte[] line = Arrays.copyOf(compact, compact.length + 1);
        line[compact.length] = '\n';
        return line;
    }

    /// Indented by two spaces, as kube-apiserver prints it for people.
    public static byte[] pretty(JsonNode tree) {
        try {
            return PRETTY.writeValueAsBytes(tree);
        } catch (JsonProcessingException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /// Parses text that this process (or another writer of the store) wrote.
    ///
    /// @throws IOException when it is not one JSON object
    public static ObjectNode parseStored(byte[] text) throws IOException {
        if (parseAny(text) instanceof ObjectNode object) {
            return object;
        }

        throw new IOException("not a JSON object");
    }

    /// A parser for a text of the store.
    public static JsonParser parser(byte[] text) throws IOException {
        return PARSERS.of(text);
    }

    /// Passes a text on to a generator of any format, without a tree.
    public static void copy(byte[] text, JsonGenerator target) throws IOException {
        try (JsonParser parser = PARSERS.of(text)) {
            parser.nextToken();
            target.copyCurrentStructure(parser);
        }
    }

    /// Parses any JSON value.
    ///
    /// @throws IOException when the text is not JSON
    public static JsonNode parseAny(byte[] text) throws IOException {
        try (JsonParser parser = PARSERS.of(text)) {
            return parseNext(parser);
        }
    }

    /// Parses the next value of a [#parser]. Returns the missing node if there is none.
    public static JsonNode parseNext(JsonParser parser) throws IOException {
        JsonNode tree = MAPPER.readTree(parser);
        return tree == null ? MAPPER.missingNode() : tree;
    }

    private static DefaultPrettyPrinter printer() {
        DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
        return new DefaultPrettyPrinter()
                .withObjectIndenter(indenter)
                .withArrayIndenter(indenter)
                .withSeparators(
                        Separators.createDefaultInstance()
                                .withObjectFieldValueSpacing(Separators.Spacing.AFTER));
    }
}
