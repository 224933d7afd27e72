package io.leme.store.command.codec;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.CountingOutput;
import io.leme.store.base.MalformedBytesException;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Envelope;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// Encodes and decodes the [Envelope]s of a Raft log entry, which are stored one after the other.
///
/// Version 1: the version octet, origin and sequence (8 bytes each), the number of commands, then
/// each command as one octet for its kind and its fields in the order of the record. Numbers are
/// base-128, byte strings are preceded by their length. The layout is frozen, because the logs of
/// old releases must stay readable: a change needs a new version beside this one. A test compares
/// the encoding with golden bytes.
///
/// Version 2 is for envelopes with a time. The time follows the sequence, and each command is
/// followed by its [CommandAuthor] with a length. An author that equals the one before it is the
/// number 0, and any other has 1 added to its length. The one before the first is
/// [CommandAuthor#NONE].
public final class EnvelopeCodec {
    static final int WITHOUT_TIME = 1;
    static final int WITH_TIME = 2;

    /// Stands for an author that equals the one before it.
    static final int SAME_AUTHOR = 0;

    private EnvelopeCodec() {}

    public static byte[] encode(Envelope envelope) {
        var counter = new CountingOutput();
        new CommandWriter(counter).envelope(envelope);

        var output = new ArrayOutput(Math.toIntExact(counter.count()));
        new CommandWriter(output).envelope(envelope);
        return output.toArray();
    }

    /// Size of `command` inside an envelope, without its author. The envelope itself adds less than
    /// 48 bytes.
    public static int encodedSize(Command command) {
        var counter = new CountingOutput();
        new CommandWriter(counter).command(command);
        return Math.toIntExact(counter.count());
    }

    /// Decodes the envelopes of a log entry, at least one, from the buffer's position to its limit.
    ///
    /// @throws MalformedBytesException when the bytes are not envelopes of a known version
    public static List<Envelope> decode(ByteBuffer entry) {
        var input = new ByteInput(entry);
        List<Envelope> envelopes = new ArrayList<>(1);
        do {
            envelopes.add(envelope(input));
        } while (input.hasMore());
        return envelopes;
    }

    /// What the clock showed for the first envelope of a log entry, which may be empty. Decodes no
    /// command.
    public static OptionalLong firstMillis(ByteBuffer entry) {
        var input = new ByteInput(entry.duplicate());
        if (!input.hasMore() || input.octet() != WITH_TIME) {
            return OptionalLong.empty();
        }
        // The origin and the sequence.
        input.fixed64();
        input.fixed64();
        long millis = input.varint();
        return millis > Envelope.UNKNOWN_TIME ? OptionalLong.of(millis) : OptionalLong.empty();
    }

    /// The number of commands in the first envelope of a log entry, or 1 if it does not begin with
    /// an envelope of a known version. Decodes no command.
    public static int firstCommandCount(ByteBuffer entry) {
        var input = new ByteInput(entry.duplicate());
        try {
            int version = input.octet();
            input.fixed64();
            input.fixed64();
            if (version == WITH_TIME) {
                input.varint();
            }
            return version == WITHOUT_TIME || version == WITH_TIME ? input.count() : 1;
        } catch (MalformedBytesException e) {
            return 1;
        }
    }

    private static Envelope envelope(ByteInput input) {
        int version = input.octet();
        if (version != WITHOUT_TIME && version != WITH_TIME) {
            throw new MalformedBytesException(
                    "log entry of version %d; this release knows up to %d"
                            .formatted(version, WITH_TIME));
        }

        long origin = input.fixed64();
        long sequence = input.fixed64();
        if (version == WITH_TIME) {
            return withTime(origin, sequence, input);
        }
        int count = input.count();
        var reader = new CommandReader(input);
        List<Command> commands = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            commands.add(reader.command());
        }
        return new Envelope(origin, sequence, commands);
    }

    private static Envelope withTime(long origin, long sequence, ByteInput input) {
        long timeMillis = input.varint();
        if (timeMillis <= Envelope.NO_TIME) {
            throw new MalformedBytesException("an envelope at time " + timeMillis);
        }
        int count = input.count();
        var reader = new CommandReader(input);
        List<Command> commands = new ArrayList<>(count);
        List<CommandAuthor> authors = new ArrayList<>(count);
        CommandAuthor author = CommandAuthor.NONE;
        for (int i = 0; i < count; i++) {
            commands.add(reader.command());
            author = reader.author(author);
            authors.add(author);
        }
        return new Envelope(origin, sequence, timeMillis, commands, authors);
    }
}
