package io.leme.gateway.http.resource;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.Yaml;
import io.leme.machinery.memory.TimeSlice;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Map;

/// A list or a table, written as JSON or YAML one item at a time.
///
/// @param head the document without its last field
/// @param field the name of that field, which has the items
public record ListDocument(
        ObjectNode head, String field, Iterable<ApiObject> objects, ItemWriter items) {
    /// Writes the compact JSON of the item that stands for an object.
    @FunctionalInterface
    public interface ItemWriter {
        void write(ApiObject object, OutputStream out) throws IOException;
    }

    public void writeJson(OutputStream out) throws IOException {
        byte[] start = JsonText.compact(head);
        out.write(start, 0, start.length - 1);
        out.write((",\"" + field + "\":[").getBytes(StandardCharsets.US_ASCII));
        for (Iterator<ApiObject> rest = objects.iterator(); rest.hasNext(); ) {
            items.write(rest.next(), out);
            if (rest.hasNext()) {
                out.write(',');
            }
        }
        out.write(']');
        out.write('}');
    }

    public void writeYaml(OutputStream out) throws IOException {
        JsonGenerator yaml = Yaml.generator(out);
        yaml.writeStartObject();
        for (Map.Entry<String, JsonNode> each : head.properties()) {
            yaml.writeObjectField(each.getKey(), each.getValue());
        }
        var slice = new TimeSlice();
        yaml.writeArrayFieldStart(field);
        for (ApiObject object : objects) {
            slice.check();
            var json = new ByteArrayOutputStream();
            items.write(object, json);
            JsonText.copy(json.toByteArray(), yaml);
        }
        yaml.writeEndArray();
        yaml.writeEndObject();
        yaml.close();
    }
}
