package io.leme.store.rpc.dump;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.leme.store.base.MalformedBytesException;
import io.leme.store.command.CallerCommand;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Envelope;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.StoredEntry;
import io.leme.store.consensus.StoredEntry.Commands;
import io.leme.store.consensus.StoredEntry.Configuration;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// Formats an entry of the log. Both formats throw an [IOException] when its commands cannot be
/// decoded, as those of a later release.
///
/// Test: `EntryLinesTest`.
public final class EntryLines {
    /// The names of the columns of [#text].
    public static final String TEXT_HEADER = "index\tterm\tproposer\tcommand";

    /// RFC 3339 in UTC, always with milliseconds.
    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    private EntryLines() {}

    /// One line for each command of the entry, with tabs between its columns.
    public static List<String> text(StoredEntry entry) throws IOException {
        String position = entry.position().index() + "\t" + entry.position().term() + "\t";
        List<String> lines = new ArrayList<>();
        switch (entry) {
            case Configuration members -> lines.add(position + "-\t" + text(members));
            case Commands commands -> {
                for (Envelope envelope : decode(commands)) {
                    String start = position + Long.toHexString(envelope.origin()) + "\t";
                    for (int i = 0; i < envelope.commands().size(); i++) {
                        lines.add(
                                start
                                        + text(envelope.commands().get(i))
                                        + text(stamp(envelope, i)));
                    }
                }
            }
        }
        return lines;
    }

    /// One JSON object in one line.
    public static String json(StoredEntry entry) throws IOException {
        ObjectNode line = JsonNodeFactory.instance.objectNode();
        line.put("index", entry.position().index()).put("term", entry.position().term());
        switch (entry) {
            case Configuration members -> json(members, line.putObject("configuration"));
            case Commands commands -> {
                ArrayNode list = line.putArray("commands");
                for (Envelope envelope : decode(commands)) {
                    for (int i = 0; i < envelope.commands().size(); i++) {
                        ObjectNode command = list.addObject();
                        json(envelope.origin(), envelope.commands().get(i), command);
                        stamp(envelope, i)
                                .forEach((name, value) ->
                                        command.withObjectProperty("stamp").put(name, value));
                    }
                }
            }
        }
        return line.toString();
    }

    private static List<Envelope> decode(Commands entry) throws IOException {
        try {
            return EnvelopeCodec.decode(entry.envelopes().duplicate());
        } catch (MalformedBytesException malformed) {
            throw new IOException(
                    "the commands of entry %d cannot be decoded: %s"
                            .formatted(entry.position().index(), malformed.getMessage()),
                    malformed);
        }
    }

    /// The time of the envelope and the author of one of its commands, without the empty fields.
    private static Map<String, String> stamp(Envelope envelope, int command) {
        Map<String, String> fields = new LinkedHashMap<>();
        if (envelope.timeMillis() != Envelope.NO_TIME) {
            CommandAuthor author = envelope.authors().get(command);
            if (envelope.timeMillis() != Envelope.UNKNOWN_TIME) {
                fields.put("time", TIME.format(Instant.ofEpochMilli(envelope.timeMillis())));
            }
            fields.put("store_user", author.storeUser());
            fields.put("user", author.user());
            fields.put("impersonator", author.impersonator());
            fields.put("client", author.client());
            fields.put("verb", author.verb());
            fields.put("audit_id", author.auditId());
            fields.values().removeIf(String::isEmpty);
        }
        return fields;
    }

    private static String text(Map<String, String> stamp) {
        return stamp.isEmpty()
                ? ""
                : stamp.entrySet().stream()
                        .map(field -> field.getKey() + ": \"" + escaped(field.getValue()) + "\"")
                        .collect(Collectors.joining(" ", " stamp { ", " }"));
    }

    private static String escaped(String text) {
        return TextFormat.escapeBytes(ByteString.copyFromUtf8(text));
    }

    private static String text(Configuration members) {
        return "configuration { voters: %s learners: %s old_voters: %s }"
                .formatted(
                        LoggedRequests.textIds(members.voters()),
                        LoggedRequests.textIds(members.learners()),
                        LoggedRequests.textIds(members.oldVoters()));
    }

    private static String text(Command command) {
        LoggedRequest request = LoggedRequests.of(command);
        String fields = request.text();
        String text = request.name() + (fields.isEmpty() ? " { }" : " { " + fields + " }");
        if (!(command instanceof CallerCommand(String user, long authRevision, _))) {
            return text;
        }
        return "%s header { username: \"%s\" auth_revision: %s }"
                .formatted(text, escaped(user), authRevision);
    }

    private static void json(Configuration members, ObjectNode into) {
        into.putRawValue("voters", new RawValue(LoggedRequests.jsonIds(members.voters())));
        into.putRawValue("learners", new RawValue(LoggedRequests.jsonIds(members.learners())));
        into.putRawValue("old_voters", new RawValue(LoggedRequests.jsonIds(members.oldVoters())));
    }

    private static void json(long proposer, Command command, ObjectNode into) {
        into.put("proposer", Long.toUnsignedString(proposer));
        if (command instanceof CallerCommand(String user, long authRevision, _)) {
            into.putObject("header")
                    .put("username", user)
                    .put("auth_revision", Long.toString(authRevision));
        }
        LoggedRequest request = LoggedRequests.of(command);
        into.putRawValue(request.name(), new RawValue(request.json()));
    }
}
