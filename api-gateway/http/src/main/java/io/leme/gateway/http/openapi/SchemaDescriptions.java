package io.leme.gateway.http.openapi;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.leme.machinery.meta.BundledText;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Properties;

/// Descriptions of messages, fields and parameters. The build takes most of them out of the Java
/// client of Kubernetes; a file beside this class has the rest.
final class SchemaDescriptions {
    private final Properties extracted = read("/io/leme/machinery/kubernetes.descriptions");
    private final Properties own = read("descriptions.properties");

    /// A new schema with the description of a message, if it has one.
    ObjectNode of(Descriptor message) {
        return described(
                extracted.getProperty(
                        message.getFullName(), own.getProperty(message.getName(), "")));
    }

    /// A new schema with the description of a field, if it has one.
    ObjectNode of(FieldDescriptor field) {
        String simpleName = field.getContainingType().getName() + "." + field.getName();
        return described(
                extracted.getProperty(field.getFullName(), own.getProperty(simpleName, "")));
    }

    /// A new node with the description of something that has no protobuf form.
    ObjectNode of(String key) {
        return described(own.getProperty(key, ""));
    }

    private static ObjectNode described(String text) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        return text.isEmpty() ? node : node.put("description", text);
    }

    private static Properties read(String file) {
        var texts = new Properties();
        try {
            texts.load(new StringReader(BundledText.read(SchemaDescriptions.class, file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return texts;
    }
}
