package io.leme.launcher.terminal;

import io.leme.client.error.StoreException;
import io.leme.client.history.Change;
import io.leme.client.history.Moment;
import io.leme.client.kv.ByteSequence;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.gateway.history.diff.DiffLimits;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.key.EscapedBytes;
import io.leme.launcher.terminal.key.KeyTransition;
import io.leme.launcher.terminal.key.KeyUndoPlan;
import io.leme.launcher.terminal.key.SelectedKeys;
import io.leme.launcher.terminal.key.UndoTransactions;
import io.leme.launcher.terminal.text.Terminal;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// `leme undo KEY`: shows a plan, has the store validate it, asks for confirmation and applies it.
final class KeyUndoCommand extends KeyCommand {
    private static final int MAX_SHOWN_KEYS = 50;

    private final boolean dryRun = line.isOn("--dry-run");
    private final boolean yes = line.isOn("--yes");
    private final boolean force = line.isOn("--force");
    private final int shownKeys = dryRun ? Integer.MAX_VALUE : MAX_SHOWN_KEYS;

    KeyUndoCommand(CommandLine line, Terminal terminal) {
        super(line, terminal);
        // Scripts always pass --yes, and an unset variable gives the empty prefix too.
        if (key.isEmpty() && yes && !force && !dryRun) {
            throw new UsageException("the empty prefix reverts all keys, so --yes needs --force");
        }
    }

    @Override
    void run(SelectedKeys keys) {
        var plan = new KeyUndoPlan(keys, force);
        String fixed = line.isGiven("--at") ? planRestore(keys, plan) : planRevert(keys, plan);
        show(plan);
        UndoTransactions transactions;
        try {
            transactions = new UndoTransactions(keys.client(), plan.steps());
        } catch (StoreException refused) {
            throw new TerminalFailure("nothing was written: " + refused.text());
        }
        // The same line would mean another undo by then: ages move, and so does the last change.
        String again = "run the command with " + fixed + " to plan what is left.";
        if (transactions.count() > 1) {
            terminal.note(
                    "Warning: the undo is not atomic, because it needs %d transactions."
                            .formatted(transactions.count()));
            terminal.note("If it stops, " + again);
        }
        String outcome = count(plan.steps().size()) + " reverted";
        if (dryRun) {
            terminal.out().line(outcome + " (dry run)");
            return;
        }
        if (!yes) {
            Confirmation.ask(terminal, "Use --yes or --dry-run.");
        }
        long revision = transactions.commit("See 'leme log', and " + again);
        terminal.out().line(outcome + " at revision " + revision);
        if (!force && !plan.withEndedLease().isEmpty()) {
            throw new TerminalFailure(
                    "the undo is incomplete, because it has left out "
                            + count(plan.withEndedLease().size()),
                    "To restore the rest without leases, add --force and " + again);
        }
    }

    /// @return the flag that names this undo at any later time
    private String planRestore(SelectedKeys keys, KeyUndoPlan plan) {
        Moment moment = moment("--at", keys);
        plan.restore(moment.revision());
        terminal.out().line("Back to " + describe(moment) + ".");
        return "--at " + moment.revision();
    }

    /// @return as [#planRestore]
    private String planRevert(SelectedKeys keys, KeyUndoPlan plan) {
        String name = line.optional("--change").orElseGet(() -> lastRevision(keys));
        String[] parts = name.split("\\.", 2);
        long revision = Long.parseLong(parts[0]);
        if (revision <= keys.bounds().oldest().revision()) {
            throw new TerminalFailure(
                    "the history lacks the state before change " + name, beginning(keys.bounds()));
        }
        Stream<Change> changes =
                keys.read(keys.changes().between(revision, revision).withPrevious())
                        .filter(each ->
                                parts.length == 1
                                        || each.position().subRevision()
                                                == Integer.parseInt(parts[1]));
        if (!plan.revert(changes)) {
            throw new TerminalFailure(name + " is not a change of " + subject());
        }
        keys.locate(parts[0])
                .ifPresent(moment ->
                        terminal.out().line("Reverting the change at " + describe(moment) + "."));
        return "--change " + name;
    }

    private String lastRevision(SelectedKeys keys) {
        return keys.read(keys.changes().newestFirst().keysOnly().limit(1))
                .findFirst()
                .map(change -> Long.toString(change.position().revision()))
                .orElseThrow(() ->
                        new TerminalFailure(
                                "the history has no change of " + subject() + " to undo",
                                beginning(keys.bounds())));
    }

    /// @throws TerminalFailure if the plan is not to be carried out
    private void show(KeyUndoPlan plan) {
        List<KeyTransition> steps = plan.steps();
        if (!steps.isEmpty()) {
            long added = steps.stream().filter(each -> each.before() == null).count();
            long deleted = steps.stream().filter(each -> each.after() == null).count();
            terminal.out()
                    .line(
                            "The undo changes %s (%d added, %d modified, %d deleted):"
                                    .formatted(
                                            count(steps.size()),
                                            added,
                                            steps.size() - added - deleted,
                                            deleted));
        }
        DiffLimits limits = steps.size() == 1 ? DiffLimits.LONG : DiffLimits.SHORT;
        list(steps, each -> printDifferences(each, limits), terminal.out()::line);
        warn(
                plan.withEndedLease(),
                force
                        ? "the leases of these keys have ended, so they get none and never expire:"
                        : "these keys are left out, because their leases have ended"
                                + " (--force restores them without one):");
        warn(plan.conflicts(), "these keys have changed again since:");
        terminal.out().flush();
        if (steps.isEmpty()) {
            throw new TerminalFailure(
                    "nothing to undo"
                            + (plan.withEndedLease().isEmpty()
                                    ? ": no value or lease would change"
                                    : ""));
        }
        if (!plan.conflicts().isEmpty() && !force) {
            throw new TerminalFailure(
                    "nothing was written, because later changes would be lost",
                    "Use --force to overwrite them.");
        }
    }

    private void warn(List<ByteSequence> keys, String warning) {
        if (!keys.isEmpty()) {
            terminal.note("Warning: " + warning);
            list(keys, each -> terminal.note("    " + EscapedBytes.key(each)), terminal::note);
        }
    }

    private <T> void list(List<T> items, Consumer<T> print, Consumer<String> remainder) {
        items.stream().limit(shownKeys).forEachOrdered(print);
        if (items.size() > shownKeys) {
            remainder.accept(
                    "... and " + (items.size() - shownKeys) + " more (--dry-run lists all)");
        }
    }

    private static String count(int keys) {
        return keys + (keys == 1 ? " key" : " keys");
    }
}
