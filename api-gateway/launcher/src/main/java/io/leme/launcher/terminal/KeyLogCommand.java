package io.leme.launcher.terminal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.history.Change;
import io.leme.client.history.ChangesPage;
import io.leme.client.history.ChangesQuery;
import io.leme.client.history.Location;
import io.leme.client.history.Moment;
import io.leme.client.history.Position;
import io.leme.common.cli.CommandLine;
import io.leme.gateway.history.diff.DiffLimits;
import io.leme.launcher.terminal.ChangeLogCommand.Format;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.key.KeyDocuments;
import io.leme.launcher.terminal.key.KeyTransition;
import io.leme.launcher.terminal.key.SelectedKeys;
import io.leme.launcher.terminal.text.Documents;
import io.leme.launcher.terminal.text.Terminal;
import java.util.Optional;

/// `leme log KEY`: the changes of keys, newest first, or oldest first as they happen.
final class KeyLogCommand extends KeyCommand {
    private final Format format = line.choice("--output", Format.class);
    private final int limit = ChangeLogCommand.limit(line);
    private long found;

    KeyLogCommand(CommandLine line, Terminal terminal) {
        super(line, terminal);
        line.exclude("--follow", "--until");
    }

    @Override
    void run(SelectedKeys keys) throws InterruptedException {
        Optional<Moment> since =
                line.isGiven("--since")
                        ? keys.lowerBound(TypedMoment.name(line, "--since", terminal::clock))
                        : Optional.empty();
        Location bounds = keys.bounds();
        Moment until = line.isGiven("--until") ? moment("--until", keys) : bounds.newest();
        ChangesQuery query =
                keys.changes()
                        .between(
                                since.map(each -> each.revision() + 1).orElse(0L), until.revision())
                        .newestFirst()
                        .limit(limit == 0 ? 0 : limit + 1L);
        boolean mayBeCut = since.isEmpty() && bounds.oldest().revision() > 1;
        if (line.isOn("--follow")) {
            if (mayBeCut && line.isGiven("--since")) {
                terminal.note(beginning(bounds));
            }
            follow(
                    keys,
                    limit == 0
                            ? after(since.orElse(bounds.oldest()).revision())
                            : keys.read(query.keysOnly())
                                    .limit(limit)
                                    .map(Change::position)
                                    .reduce(after(until.revision()), (_, older) -> older));
        } else if (!keys.read(query.withPrevious()).allMatch(this::list)) {
            terminal.note(ChangeLogCommand.OLDER_CHANGES);
        } else {
            if (found == 0) {
                terminal.note("No changes of " + subject() + ".");
            }
            if (mayBeCut) {
                terminal.note(beginning(bounds));
            }
        }
    }

    /// @return false if the change is beyond the limit
    private boolean list(Change change) {
        if (++found > limit && limit > 0) {
            return false;
        }
        print(change);
        return true;
    }

    /// Polls, because the events of a watch have neither times nor authors.
    private void follow(SelectedKeys keys, Position start) throws InterruptedException {
        Position next = start;
        boolean waiting = false;
        while (true) {
            try {
                next = printPage(keys, next);
                waiting = false;
            } catch (StoreException failure) {
                if (failure.family() != ErrorFamily.NOT_NOW) {
                    throw failure;
                }
                if (!waiting) {
                    terminal.note("Waiting for the store: " + failure.text());
                }
                waiting = true;
                Thread.sleep(ChangeLogCommand.POLL_INTERVAL);
            }
        }
    }

    /// Pauses after the newest page.
    ///
    /// @return where the next page begins
    private Position printPage(SelectedKeys keys, Position start) throws InterruptedException {
        ChangesPage page;
        try {
            page = keys.client().history().changes(keys.changes().withPrevious().startingAt(start));
        } catch (StoreException failure) {
            if (!failure.is(ErrorReason.COMPACTED)) {
                throw failure;
            }
            long oldest = keys.bounds().oldest().revision();
            terminal.note(
                    "Warning: revisions %d to %d were compacted before they were read."
                            .formatted(start.revision(), oldest));
            return after(oldest);
        }
        if (page.revision() < start.revision() - 1) {
            throw new TerminalFailure(
                    "the store was restored or replaced: it is back at revision "
                            + page.revision());
        }
        page.changes().forEach(this::print);
        terminal.out().flush();
        if (page.next() != null) {
            return page.next();
        }
        warnIfBehind(keys.client());
        Thread.sleep(ChangeLogCommand.POLL_INTERVAL);
        return after(page.revision());
    }

    private static Position after(long revision) {
        return new Position(revision + 1, 0);
    }

    private void print(Change change) {
        ObjectNode json = KeyDocuments.heading(change);
        KeyTransition transition = KeyTransition.of(change);
        if (format == Format.JSON) {
            Documents.jsonLine(json.setAll(KeyDocuments.versions(transition)), terminal.out());
            return;
        }
        boolean wide = format == Format.WIDE;
        json.setAll(
                KeyDocuments.differences(transition, wide ? DiffLimits.LONG : DiffLimits.SHORT));
        printer.heading(json, wide);
        printer.differences(json);
    }
}
