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

/// `leme get KEY`: keys as they were at a moment.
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
        super(line, terminal);
        if (format == Format.RAW && line.isOn("--prefix")) {
            throw new UsageException("-o raw prints one value: use -o json with --prefix");
        }
    }

    @Override
    void run(SelectedKeys keys) {
        Moment moment = at(keys);
        keys.readAt(moment.revision(), this::print);
        table.print(terminal.out());
        if (found) {
            return;
        }
        if (keys.range().isSingle()) {
            throw new TerminalFailure(
                    subject() + " did not exist at " + describe(moment),
                    "Use --prefix for all keys that begin with it, or --at for another time.");
        }
        terminal.note("No keys with " + subject() + " at " + describe(moment) + ".");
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
