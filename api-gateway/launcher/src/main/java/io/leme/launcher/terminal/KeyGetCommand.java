package io.leme.launcher.terminal;

import io.leme.client.error.ErrorCode;
import io.leme.client.error.StoreException;
import io.leme.client.history.Moment;
import io.leme.client.kv.KeyValue;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.key.EscapedBytes;
import io.leme.launcher.terminal.key.KeyDocuments;
import io.leme.launcher.terminal.key.SelectedKeys;
import io.leme.launcher.terminal.text.AlignedTable;
import io.leme.launcher.terminal.text.Documents;
import io.leme.launcher.terminal.text.Output;
import io.leme.launcher.terminal.text.Terminal;
import java.util.List;
import java.util.Optional;

/// `leme kv get`, `leme kv list` and `leme get KEY`: keys as they are, or were at a moment.
final class KeyGetCommand extends KeyCommand {
    /// A table is printed in parts, so that it need not fit into memory.
    private static final int MAX_ALIGNED_BYTES = 1 << 20;

    private enum Format {
        TABLE,
        WIDE,
        JSON,
        NAME,
        RAW
    }

    private final Format format = line.choice("--output", Format.class);
    private final AlignedTable table = new AlignedTable();
    private long alignedBytes;
    private boolean found;

    KeyGetCommand(CommandLine line, Terminal terminal) {
        super(
                line,
                terminal,
                isList(line) && line.operands().isEmpty() ? List.of("") : line.operands(),
                isPrefix(line));
        if (format == Format.RAW && isPrefix(line)) {
            throw new UsageException("-o raw prints one value: use -o json for a prefix");
        }
    }

    private static boolean isList(CommandLine line) {
        return line.command().name().equals("kv list");
    }

    private static boolean isPrefix(CommandLine line) {
        return isList(line) || (line.declares("--prefix") && line.isOn("--prefix"));
    }

    @Override
    void run(SelectedKeys keys) {
        // `leme get` reads the newest state that a member has, because a standby may have lost its
        // source.
        boolean isKv = !line.declares("--keys");
        Optional<Moment> moment =
                isKv && line.text("--at").equals("now") ? Optional.empty() : Optional.of(at(keys));
        keys.readAt(moment.map(Moment::revision).orElse(0L), this::print);
        table.print(terminal.out());
        if (found) {
            return;
        }
        String when = moment.map(each -> " at " + describe(each)).orElse("");
        if (keys.range().isSingle()) {
            throw new TerminalFailure(
                    isKv ? TerminalFailure.Kind.KEY_ABSENT : TerminalFailure.Kind.FAILED,
                    subject() + (moment.isEmpty() ? " does not exist" : " did not exist" + when),
                    "Use %s for all keys that begin with it, or --at for another time."
                            .formatted(isKv ? "'leme kv list'" : "--prefix"));
        }
        terminal.note("No keys" + (key.isEmpty() ? "" : " with " + subject()) + when + ".");
    }

    /// etcd has no History service, but reads the present and any revision.
    private Moment at(SelectedKeys keys) {
        try {
            return moment("--at", keys);
        } catch (StoreException failure) {
            String typed = line.text("--at");
            if (failure.code() != ErrorCode.UNIMPLEMENTED || !typed.matches("now|[1-9]\\d*")) {
                throw failure;
            }
            return new Moment(
                    typed.equals("now") ? keys.revision() : Long.parseLong(typed), null, 0);
        }
    }

    private void print(KeyValue version) {
        Output out = terminal.out();
        switch (format) {
            case TABLE, WIDE -> addRow(version);
            case JSON -> Documents.jsonLine(KeyDocuments.version(version), out);
            case NAME -> out.line(EscapedBytes.key(version.key()));
            case RAW -> {
                if (terminal.keyboard().isPresent()) {
                    EscapedBytes.value(version.value()).lines().forEach(out::line);
                } else {
                    out.write(version.value().array());
                }
            }
        }
        found = true;
    }

    private void addRow(KeyValue version) {
        if (!found && !line.isOn("--no-headers")) {
            table.add(List.of("KEY", "REVISION", "VERSION", "LEASE", "VALUE"));
        }
        String value = EscapedBytes.value(version.value());
        table.add(
                List.of(
                        EscapedBytes.key(version.key()),
                        Long.toString(version.modRevision()),
                        Long.toString(version.version()),
                        version.lease() == 0 ? "<none>" : KeyDocuments.lease(version),
                        format == Format.WIDE ? value : ChangePrinter.shortValue(value)));
        alignedBytes += version.key().size() + version.value().size();
        if (alignedBytes > MAX_ALIGNED_BYTES) {
            table.print(terminal.out());
            alignedBytes = 0;
        }
    }
}
