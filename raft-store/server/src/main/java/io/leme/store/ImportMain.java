package io.leme.store;

import io.leme.common.cli.StoreCommands;
import io.leme.common.time.LocalZone;
import io.leme.store.cli.snapshot.SnapshotCommands;
import java.util.List;

/// The entry point of `leme import`.
public final class ImportMain {
    private ImportMain() {}

    public static void main(String[] arguments) {
        LocalZone.install();
        System.exit(SnapshotCommands.run(StoreCommands.IMPORT, List.of(arguments)));
    }
}
