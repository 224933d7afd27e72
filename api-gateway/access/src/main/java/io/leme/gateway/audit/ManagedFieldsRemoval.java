package io.leme.gateway.audit;

import io.leme.machinery.codec.text.JsonCursor;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/// Cuts `metadata.managedFields` out of the JSON of an object, a list or a table.
final class ManagedFieldsRemoval {
    private static final byte[] METADATA = bytes("metadata");
    private static final byte[] MANAGED_FIELDS = bytes("managedFields");
    private static final byte[] ITEMS = bytes("items");
    private static final byte[] ROWS = bytes("rows");
    private static final byte[] OBJECT = bytes("object");

    private final byte[] json;
    private final JsonCursor cursor;
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private int copiedTo;

    private ManagedFieldsRemoval(byte[] json) {
        this.json = json;
        this.cursor = new JsonCursor(json, 0);
    }

    static byte[] of(byte[] json) {
        var removal = new ManagedFieldsRemoval(json);
        removal.document();
        if (removal.copiedTo == 0) {
            return json;
        }
        removal.kept.write(json, removal.copiedTo, json.length - removal.copiedTo);
        return removal.kept.toByteArray();
    }

    private static byte[] bytes(String name) {
        return name.getBytes(StandardCharsets.US_ASCII);
    }

    private void document() {
        boolean open = cursor.enter('{');
        while (open && cursor.nextField()) {
            if (cursor.stringEquals(METADATA)) {
                metadata();
            } else if (cursor.stringEquals(ITEMS)) {
                inElements(this::object);
            } else if (cursor.stringEquals(ROWS)) {
                inElements(() -> inField(OBJECT, this::object));
            } else {
                cursor.skip();
            }
        }
    }

    private void object() {
        inField(METADATA, this::metadata);
    }

    private void inElements(Runnable visit) {
        boolean open = cursor.enter('[');
        while (open && cursor.nextElement()) {
            visit.run();
        }
    }

    private void inField(byte[] name, Runnable visit) {
        boolean open = cursor.enter('{');
        while (open && cursor.nextField()) {
            if (cursor.stringEquals(name)) {
                visit.run();
            } else {
                cursor.skip();
            }
        }
    }

    private void metadata() {
        boolean open = cursor.enter('{');
        for (int from = next(); open && cursor.nextField(); from = next()) {
            boolean unwanted = cursor.stringEquals(MANAGED_FIELDS);
            cursor.skip();
            if (unwanted) {
                cut(from, next());
            }
        }
    }

    /// The position of the next token.
    private int next() {
        byte _ = cursor.peek();
        return cursor.position();
    }

    /// A field begins with its comma, except the first, which takes that of the next with it.
    private void cut(int from, int to) {
        kept.write(json, copiedTo, from - copiedTo);
        copiedTo = json[from] != ',' && json[to] == ',' ? to + 1 : to;
    }
}
