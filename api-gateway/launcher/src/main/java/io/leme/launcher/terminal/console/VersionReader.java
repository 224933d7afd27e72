package io.leme.launcher.terminal.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.LemeClient;
import io.leme.client.history.Change;
import io.leme.client.history.ChangesPage;
import io.leme.client.history.ChangesQuery;
import io.leme.client.history.Position;
import io.leme.client.history.Stamp;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.watch.WatchEvent;
import io.leme.common.time.HumanTime;
import io.leme.launcher.terminal.key.EscapedBytes;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads values and changes of keys as JSON. Changes come newest first, in pages that begin at a
/// position `REVISION.INDEX`.
record VersionReader(LemeClient client) {
    private static final int MAX_VALUE_BYTES = 64 * 1024;
    private static final int MAX_VERSIONS = 20;
    private static final int MAX_CHANGES = 200;

    /// Of the store, for one page here. They may have no change that is wanted.
    private static final int MAX_SCANNED_PAGES = 20;

    private static final Pattern POSITION = Pattern.compile("(\\d{1,18})\\.(\\d{1,9})");

    /// Has no fields if the key does not exist.
    ObjectNode value(KeyRange key) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        client.kv()
                .range(key, ReadableKeys.LOCAL)
                .first()
                .ifPresent(found -> {
                    describe(found, json);
                    writeValue(found, json.putObject("value"));
                });
        return json;
    }

    ObjectNode versions(KeyRange key, String from) {
        ChangesPage found =
                client.history()
                        .changes(
                                ChangesQuery.of(key)
                                        .newestFirst()
                                        .withPrevious()
                                        .limit(MAX_VERSIONS)
                                        .startingAt(position(from)));
        ObjectNode page = JsonNodeFactory.instance.objectNode();
        ArrayNode items = page.put("compactRevision", found.compactRevision()).putArray("items");
        for (Change change : found.changes()) {
            ObjectNode json = items.addObject();
            write(change, json);
            WatchEvent event = change.event();
            Optional.ofNullable(event.previous())
                    .ifPresent(old -> writeValue(old, json.putObject("before")));
            if (event.type() == WatchEvent.Type.PUT) {
                writeValue(event.kv(), json.putObject("value"));
            }
        }
        return page.put("next", text(found.next()));
    }

    ObjectNode changes(ReadableKeys keys, String from, Predicate<WatchEvent.Type> wanted) {
        ChangesQuery query = ChangesQuery.of(keys.ranges()).newestFirst().keysOnly();
        ObjectNode page = JsonNodeFactory.instance.objectNode().put("partial", keys.isPartial());
        ArrayNode items = page.putArray("items");
        Position next = position(from);
        int scanned = 0;
        do {
            ChangesPage found = client.history().changes(query.startingAt(next));
            for (Change change : found.changes()) {
                if (items.size() == MAX_CHANGES) {
                    return page.put("next", text(change.position()));
                }
                if (wanted.test(change.event().type())) {
                    write(change, items.addObject());
                }
            }
            next = found.next();
        } while (next != null && ++scanned < MAX_SCANNED_PAGES);
        return page.put("next", text(next));
    }

    static void describe(KeyValue kv, ObjectNode json) {
        json.put("key", EscapedBytes.key(kv.key()))
                .put("revision", Long.toString(kv.modRevision()))
                .put("version", kv.version())
                .put("lease", kv.lease() == 0 ? "" : Long.toHexString(kv.lease()));
    }

    private static void writeValue(KeyValue kv, ObjectNode json) {
        byte[] value = kv.value().array();
        byte[] shown = Arrays.copyOf(value, Math.min(value.length, MAX_VALUE_BYTES));
        json.put("size", value.length).put("base64", Base64.getEncoder().encodeToString(shown));
    }

    private static void write(Change change, ObjectNode json) {
        WatchEvent event = change.event();
        describe(event.kv(), json);
        json.put("position", text(change.position()))
                .put(
                        "type",
                        switch (event.type()) {
                            case PUT -> event.isCreate() ? "Added" : "Modified";
                            case DELETE -> "Deleted";
                        });
        Stamp stamp = change.stamp();
        if (stamp != null) {
            json.put("time", HumanTime.format(stamp.time(), ZoneOffset.UTC))
                    .put("storeUser", stamp.storeUser())
                    .put("user", stamp.author().user());
        }
    }

    private static String text(@Nullable Position position) {
        return position == null ? "" : position.revision() + "." + position.subRevision();
    }

    private static @Nullable Position position(String text) {
        if (text.isEmpty()) {
            return null;
        }
        Matcher parts = POSITION.matcher(text);
        if (!parts.matches()) {
            throw ApiErrors.badRequest("from must be the position of a change, such as 12.0");
        }
        return new Position(Long.parseLong(parts.group(1)), Integer.parseInt(parts.group(2)));
    }
}
