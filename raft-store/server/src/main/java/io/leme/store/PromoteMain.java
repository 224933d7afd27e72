package io.leme.store;

import io.leme.common.cli.StoreCommands;
import io.leme.store.cli.snapshot.SnapshotCommands;
import java.util.List;

/// The entry point of `leme promote`.
public final class PromoteMain {
    private PromoteMain() {}

    public static void main(String[] arguments) {
        System.exit(SnapshotCommands.run(StoreCommands.PROMOTE, List.of(arguments)));
    }
}
