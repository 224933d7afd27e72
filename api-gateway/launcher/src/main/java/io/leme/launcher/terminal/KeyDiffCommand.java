package io.leme.launcher.terminal;

import io.leme.client.history.Location;
import io.leme.client.history.Moment;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.gateway.history.diff.DiffLimits;
import io.leme.launcher.terminal.DiffCommand.Format;
import io.leme.launcher.terminal.key.KeyDocuments;
import io.leme.launcher.terminal.key.KeyTransition;
import io.leme.launcher.terminal.key.SelectedKeys;
import io.leme.launcher.terminal.text.Documents;
import io.leme.launcher.terminal.text.Terminal;

/// `leme diff KEY`: the net changes of keys between two moments.
final class KeyDiffCommand extends KeyCommand {
    private final Format format = line.choice("--output", Format.class);
    private boolean found;

    KeyDiffCommand(CommandLine line, Terminal terminal) {
        super(line, terminal);
        if (!line.text("--until").equals("now")) {
            line.need("--since", "--until");
        }
    }

    @Override
    void run(SelectedKeys keys) {
        Moment since = locate("--since", keys).orElseGet(() -> oldest(keys));
        Moment until = moment("--until", keys);
        if (since.revision() > until.revision()) {
            throw new UsageException("--since is later than --until");
        }
        keys.compare(since.revision(), until.revision(), this::print);
        if (!found) {
            terminal.note(
                    "No differences in %s from %s to %s."
                            .formatted(subject(), describe(since), describe(until)));
        }
    }

    /// Stands in for an earlier moment if the user has named none, or if the store did not exist
    /// then.
    private Moment oldest(SelectedKeys keys) {
        Location bounds = keys.bounds();
        Moment oldest = bounds.oldest();
        if (line.isGiven("--since") && (oldest.revision() > 1 || oldest.time() == null)) {
            throw tooOld("--since", keys);
        }
        terminal.note(beginning(bounds));
        return oldest;
    }

    private void print(KeyTransition transition) {
        found = true;
        if (format == Format.JSON) {
            Documents.jsonLine(KeyDocuments.versions(transition), terminal.out());
        } else {
            printDifferences(transition, DiffLimits.SHORT);
        }
    }
}
