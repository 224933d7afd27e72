package io.leme.gateway.audit;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.codec.GoJson;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.User;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/// Writes an event as a line of JSON, with the fields of kube-apiserver in their order. It builds
/// no tree, because every request pays for it.
final class EventJson {
    private static final String TYPE = "{\"kind\":\"Event\",\"apiVersion\":\"audit.k8s.io/v1\",";
    private static final byte[] REQUEST = bytes(",\"requestObject\":");
    private static final byte[] RESPONSE = bytes(",\"responseObject\":");
    private static final List<String> STATUS_FIELDS =
            List.of("status", "message", "reason", "details");
    private static final int USUAL_CHARS = 1024;

    private final StringBuilder text = new StringBuilder(USUAL_CHARS);

    private EventJson() {}

    static byte[] line(AuditEvent event) {
        var json = new EventJson();
        json.beforeBodies(event);
        byte[] request = event.bodies().request();
        byte[] response = event.bodies().response();
        if (request.length + response.length == 0) {
            json.afterBodies(event);
            return json.take();
        }
        byte[] head = json.take();
        json.afterBodies(event);
        byte[] tail = json.take();
        int bodies = length(REQUEST, request) + length(RESPONSE, response);
        ByteBuffer line = ByteBuffer.allocate(head.length + bodies + tail.length).put(head);
        if (request.length > 0) {
            line.put(REQUEST).put(request);
        }
        if (response.length > 0) {
            line.put(RESPONSE).put(response);
        }
        return line.put(tail).array();
    }

    /// Turns a line into an item of an `EventList`, which has no kind and no line feed.
    static byte[] item(byte[] line) {
        byte[] item = Arrays.copyOfRange(line, TYPE.length() - 1, line.length - 1);
        item[0] = '{';
        return item;
    }

    private static int length(byte[] name, byte[] body) {
        return body.length == 0 ? 0 : name.length + body.length;
    }

    private byte[] take() {
        byte[] taken = bytes(text.toString());
        text.setLength(0);
        return taken;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void beforeBodies(AuditEvent event) {
        AuditedRequest request = event.request();
        text.append(TYPE).append("\"level\":\"").append(event.level().text()).append('"');
        name("auditID").string(request.id());
        name("stage").string(event.stage().text());
        name("requestURI").string(request.uri());
        name("verb").string(request.verb());
        name("user").text.append('{');
        event.user().ifPresent(this::userFields);
        text.append('}');
        event.impersonation().ifPresent(this::impersonation);
        if (!request.sourceIps().isEmpty()) {
            name("sourceIPs").strings(request.sourceIps());
        }
        unlessEmpty("userAgent", request.userAgent());
        event.object().ifPresent(this::object);
        event.outcome().ifPresent(this::outcome);
    }

    private void afterBodies(AuditEvent event) {
        text.append(",\"requestReceivedTimestamp\":");
        string(KubernetesTime.microseconds(event.received()));
        name("stageTimestamp").string(KubernetesTime.microseconds(event.time()));
        if (!event.annotations().isEmpty()) {
            name("annotations").text.append('{');
            event.annotations().forEach((key, value) -> key(key).string(value));
            text.append('}');
        }
        text.append("}\n");
    }

    private void userFields(User user) {
        unlessEmpty("username", user.name());
        unlessEmpty("uid", user.uid());
        if (!user.groups().isEmpty()) {
            name("groups").strings(user.groups());
        }
        if (!user.extra().isEmpty()) {
            name("extra").text.append('{');
            user.extra().forEach((key, values) -> key(key).strings(values));
            text.append('}');
        }
    }

    private void impersonation(AuditEvent.Impersonation impersonation) {
        name("impersonatedUser").text.append('{');
        userFields(impersonation.user());
        text.append('}');
        if (!impersonation.constraint().isEmpty()) {
            name("authenticationMetadata").text.append('{');
            name("impersonationConstraint").string(impersonation.constraint());
            text.append('}');
        }
    }

    private void object(AuditedObject object) {
        name("objectRef").text.append('{');
        unlessEmpty("resource", object.resource().resource());
        unlessEmpty("namespace", object.namespace());
        unlessEmpty("name", object.name());
        unlessEmpty("uid", object.uid());
        unlessEmpty("apiGroup", object.resource().group());
        unlessEmpty("apiVersion", object.resource().version());
        unlessEmpty("resourceVersion", object.resourceVersion());
        unlessEmpty("subresource", object.subresource());
        text.append('}');
    }

    private void outcome(AuditEvent.Outcome outcome) {
        text.append(",\"responseStatus\":{\"metadata\":{}");
        if (outcome.status().isPresent()) {
            for (String field : STATUS_FIELDS) {
                JsonNode value = outcome.status().get().get(field);
                if (value != null) {
                    name(field).tree(value);
                }
            }
        }
        name("code").text.append(outcome.code()).append('}');
    }

    private void unlessEmpty(String name, String value) {
        if (!value.isEmpty()) {
            name(name).string(value);
        }
    }

    /// Begins a field whose name needs no escapes.
    private EventJson name(String name) {
        separate();
        text.append('"').append(name).append("\":");
        return this;
    }

    /// Begins a field of any name.
    private EventJson key(String name) {
        separate();
        string(name);
        text.append(':');
        return this;
    }

    private void separate() {
        char last = text.charAt(text.length() - 1);
        if (last != '{' && last != '[') {
            text.append(',');
        }
    }

    private void strings(List<String> values) {
        text.append('[');
        for (String value : values) {
            separate();
            string(value);
        }
        text.append(']');
    }

    /// Like Go, it also escapes what HTML would interpret.
    private void string(String value) {
        text.append('"');
        int plainFrom = 0;
        for (int i = 0; i < value.length(); i++) {
            char next = value.charAt(i);
            if (next == '"' || next == '\\') {
                text.append(value, plainFrom, i).append('\\');
                plainFrom = i;
            } else if (needsCode(next)) {
                text.append(value, plainFrom, i)
                        .append("\\u")
                        .append(HexFormat.of().toHexDigits(next));
                plainFrom = i + 1;
            }
        }
        text.append(plainFrom == 0 ? value : value.substring(plainFrom)).append('"');
    }

    private static boolean needsCode(char next) {
        return next < ' '
                || next == '&'
                || next == '<'
                || next == '>'
                || next == 0x2028
                || next == 0x2029;
    }

    private void tree(JsonNode value) {
        text.append(new String(GoJson.of(value), StandardCharsets.UTF_8));
    }
}
