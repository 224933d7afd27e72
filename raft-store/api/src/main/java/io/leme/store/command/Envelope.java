package io.leme.store.command;

import java.util.Collections;
import java.util.List;

/// A batch of commands that one member proposes together. A log entry holds one envelope or
/// several. Each command has its own result and, if it changes something, its own revision.
///
/// @param origin the member that proposed the commands, and answers their callers when it has
///   applied the entry itself
/// @param sequence identifies the envelope on that member; unique for each start of its process
/// @param timeMillis the time at which the origin has proposed it, since 1970; [#NO_TIME] as long
///   as the state has no format with stamps
/// @param authors one for each command; all [CommandAuthor#NONE] without a time
public record Envelope(
        long origin,
        long sequence,
        long timeMillis,
        List<Command> commands,
        List<CommandAuthor> authors) {
    public static final long NO_TIME = 0;

    /// Of a member that does not know the cluster's time yet. It leaves that of the state as it is.
    public static final long UNKNOWN_TIME = 1;

    public Envelope {
        commands = List.copyOf(commands);
        authors = List.copyOf(authors);
        if (timeMillis < 0 || authors.size() != commands.size()) {
            throw new IllegalArgumentException(
                    "%d commands with %d authors at time %d"
                            .formatted(commands.size(), authors.size(), timeMillis));
        }
        if (timeMillis == NO_TIME && !authors.stream().allMatch(CommandAuthor::isNone)) {
            throw new IllegalArgumentException("authors without a time");
        }
    }

    /// Without time and authors.
    public Envelope(long origin, long sequence, List<Command> commands) {
        this(
                origin,
                sequence,
                NO_TIME,
                commands,
                Collections.nCopies(commands.size(), CommandAuthor.NONE));
    }

    /// The time of a log entry, which all its revisions get: the latest time of its envelopes, but
    /// no earlier than that of the entry before it.
    public static long timeOfEntry(List<Envelope> envelopes, long previousMillis) {
        long time = previousMillis;
        for (Envelope envelope : envelopes) {
            time = Math.max(time, envelope.timeMillis);
        }
        return time;
    }
}
