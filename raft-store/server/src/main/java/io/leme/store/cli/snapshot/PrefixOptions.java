package io.leme.store.cli.snapshot;

import io.leme.common.cli.CommandLine;
import io.leme.store.base.Bytes;
import io.leme.store.offline.DataDirectoryBuilder;
import io.leme.store.offline.prefix.KeyAction;
import io.leme.store.offline.prefix.PrefixRestore;
import io.leme.store.offline.prefix.TargetStore;
import io.leme.store.rpc.RemoteTargetStore;
import io.leme.store.storage.Backend;
import io.leme.store.storage.BackendFactory;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/// Runs `restore --prefix`: shows the plan, asks for confirmation and writes the keys.
record PrefixOptions(CommandLine line) {

    /// Returns whether all planned changes were written.
    ///
    /// @param work an empty directory
    boolean restore(DataDirectoryBuilder.Source source, Path work) throws IOException {
        var request =
                new PrefixRestore.Request(
                        Bytes.utf8(line.text("--prefix")),
                        line.isOn("--delete-newer"),
                        line.isOn("--regrant-leases"));
        try (var target = new RemoteTargetStore(SnapshotCommands.members(line, System.getenv()))) {
            Path files = Files.createDirectory(work.resolve("state"));
            source.fill(files);
            BackendFactory backends = RocksBackend::open;
            try (Backend state = backends.openVerified(files)) {
                StateFormat.check(state);
                var restore = new PrefixRestore(state, target, request, work.resolve("plan"));
                showPlan(restore);
                if (restore.plannedWrites() == 0) {
                    System.out.println("nothing to write");
                    return true;
                }
                return SnapshotCommands.isConfirmed(
                                line,
                                "Make these changes to " + target.endpoint(),
                                "nothing was written",
                                "writes")
                        && carryOut(restore);
            }
        }
    }

    private static void showPlan(PrefixRestore restore) throws IOException {
        Map<KeyAction, Long> counts = new EnumMap<>(KeyAction.class);
        var held = new AtomicLong();
        restore.plan((key, action, lease) -> {
            if (lease != 0 && action.writes()) {
                held.incrementAndGet();
            }
            counts.merge(action, 1L, Long::sum);
            if (action != KeyAction.UNCHANGED) {
                String holder =
                        lease == 0 ? "" : " (now held by live lease %016x)".formatted(lease);
                System.out.println(action.label() + " " + key + holder);
            }
        });
        System.out.println(
                "plan: "
                        + (counts.isEmpty()
                                ? "no key has this prefix"
                                : counts.entrySet().stream()
                                        .map(count ->
                                                count.getValue() + " " + count.getKey().label())
                                        .collect(Collectors.joining(", "))));
        if (held.get() > 0) {
            System.out.println(
                    "live leases hold "
                            + held
                            + " of the keys to change; their owners may rely on them");
        }
        if (counts.containsKey(KeyAction.KEEP_NEWER)) {
            System.out.println("--delete-newer would delete the keys that were created later");
        }
        if (counts.containsKey(KeyAction.SKIP_EXPIRED)) {
            System.out.println("--regrant-leases would restore the keys whose lease has ended");
        }
    }

    private static boolean carryOut(PrefixRestore restore) throws IOException {
        try {
            restore.carryOut((key, outcome) ->
                    System.out.println(
                            "left out (%s since the plan) %s"
                                    .formatted(
                                            outcome == TargetStore.Outcome.LEASE_GONE
                                                    ? "its lease has ended"
                                                    : "changed",
                                            key)));
        } catch (IOException failure) {
            throw new IOException(
                    failure.getMessage()
                            + "\nAt least %d of %d changes were made; a new run plans the rest."
                                    .formatted(restore.written(), restore.plannedWrites()),
                    failure);
        }
        System.out.println(
                "made %d of %d changes".formatted(restore.written(), restore.plannedWrites()));
        return restore.written() == restore.plannedWrites();
    }
}
