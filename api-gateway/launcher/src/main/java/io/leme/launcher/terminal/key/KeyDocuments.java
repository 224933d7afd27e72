package io.leme.launcher.terminal.key;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.history.Change;
import io.leme.client.history.Position;
import io.leme.client.history.Stamp;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyValue;
import io.leme.common.time.HumanTime;
import io.leme.gateway.history.diff.DiffLimits;
import io.leme.gateway.history.diff.ObjectDiff;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.JsonFields;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Keys and their changes as JSON. A change has the fields of the gateway's `Change` where they
/// apply, so that both are printed alike.
public final class KeyDocuments {
    private static final ObjectDiff DIFF = new ObjectDiff(_ -> Optional.empty());
    private static final GroupVersionKind KIND = new GroupVersionKind("", "v1", "Key");

    /// Deeper values are compared as text, because the comparison of fields is recursive.
    private static final int MAX_JSON_DEPTH = 100;

    private KeyDocuments() {}

    public static ObjectNode version(KeyValue version) {
        ObjectNode json = named(version.key());
        String text = version.value().toUtf8();
        if (ByteSequence.utf8(text).equals(version.value())) {
            json.put("value", text);
        } else {
            json.put("valueBase64", Base64.getEncoder().encodeToString(version.value().array()));
        }
        JsonFields.putUnlessEmpty(json, "lease", lease(version));
        return json.put("createRevision", Long.toString(version.createRevision()))
                .put("modRevision", Long.toString(version.modRevision()))
                .put("version", version.version());
    }

    /// In hexadecimal, as etcdctl takes it; empty for none.
    public static String lease(KeyValue version) {
        return version.lease() == 0 ? "" : Long.toHexString(version.lease());
    }

    /// The name, time and author of a change.
    public static ObjectNode heading(Change change) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        Position position = change.position();
        json.putObject("metadata").put("name", position.revision() + "." + position.subRevision());
        json.put("revision", Long.toString(position.revision()));
        Stamp stamp = change.stamp();
        if (stamp != null) {
            json.put("time", HumanTime.format(stamp.time(), ZoneOffset.UTC));
            ObjectNode author = json.putObject("author");
            JsonFields.putUnlessEmpty(author, "storeUser", stamp.storeUser());
            JsonFields.putUnlessEmpty(author, "user", stamp.author().user());
            JsonFields.putUnlessEmpty(author, "impersonator", stamp.author().impersonator());
            JsonFields.putUnlessEmpty(author, "client", stamp.author().client());
            JsonFields.putUnlessEmpty(author, "verb", stamp.author().verb());
            JsonFields.putUnlessEmpty(author, "auditID", stamp.author().auditId());
        }
        return json;
    }

    /// With both versions in full.
    public static ObjectNode versions(KeyTransition transition) {
        ObjectNode json = subject(transition);
        if (transition.before() != null) {
            json.set("before", version(transition.before()).without("key"));
        }
        if (transition.after() != null) {
            json.set("after", version(transition.after()).without("key"));
        }
        return json;
    }

    /// With the differences of value and lease. Two JSON objects are compared by field, unless only
    /// their texts differ.
    public static ObjectNode differences(KeyTransition transition, DiffLimits limits) {
        ObjectNode before = content(transition.before());
        ObjectNode after = content(transition.after());
        JsonNode oldFields = fields(transition.before());
        JsonNode newFields = fields(transition.after());
        if (oldFields != null && newFields != null && !JsonEquality.same(oldFields, newFields)) {
            before.set("value", oldFields);
            after.set("value", newFields);
        }
        ObjectNode json = subject(transition);
        DIFF.between(KIND, before, after, limits).writeTo(json);
        return json;
    }

    private static ObjectNode content(@Nullable KeyValue version) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        if (version != null) {
            json.put("value", EscapedBytes.value(version.value()));
            JsonFields.putUnlessEmpty(json, "lease", lease(version));
        }
        return json;
    }

    /// Null unless the value is exactly one JSON object whose fields can be compared.
    private static @Nullable JsonNode fields(@Nullable KeyValue version) {
        if (version == null || !version.value().startsWith(ByteSequence.utf8("{"))) {
            return null;
        }
        try (JsonParser parser = JsonText.parser(version.value().array())) {
            while (parser.nextToken() != null && !parser.getParsingContext().inRoot()) {
                if (parser.getParsingContext().getNestingDepth() > MAX_JSON_DEPTH
                        || (parser.currentToken().isNumeric()
                                && Double.isInfinite(Double.parseDouble(parser.getText())))) {
                    return null;
                }
            }
            return parser.nextToken() == null
                    ? JsonText.parseStored(version.value().array())
                    : null;
        } catch (IOException _) {
            return null;
        }
    }

    private static ObjectNode subject(KeyTransition transition) {
        String ofPut = transition.before() == null ? "Added" : "Modified";
        return named(transition.key()).put("type", transition.after() == null ? "Deleted" : ofPut);
    }

    private static ObjectNode named(ByteSequence key) {
        return JsonNodeFactory.instance.objectNode().put("key", EscapedBytes.key(key));
    }
}
