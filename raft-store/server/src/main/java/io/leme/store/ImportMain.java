package io.leme.store;

import io.leme.common.time.LocalZone;
import io.leme.store.apply.StateRestore;
import io.leme.store.cli.DataDirectoryOptions;
import io.leme.store.cli.OfflineCommandRunner;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.etcd.EtcdSnapshot;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `leme import`: creates a new cluster from the data of another store.
@Command(
        name = "leme import",
        mixinStandardHelpOptions = true,
        description = "Takes over the state of another store.")
public final class ImportMain implements Runnable {
    @Spec private CommandSpec spec = CommandSpec.create();

    private ImportMain() {}

    /// Exits with 2 on invalid options and with 1 on failure.
    public static void main(String[] arguments) {
        LocalZone.install();
        System.exit(OfflineCommandRunner.run(new ImportMain(), arguments));
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Name what to import: etcd-snapshot.");
    }

    @Command(
            name = "etcd-snapshot",
            mixinStandardHelpOptions = true,
            description =
                    "Makes the data directory of a member of a new cluster out of what `etcdctl"
                            + " snapshot save` has saved of an etcd: keys with their revisions,"
                            + " versions and leases, history, users and roles.")
    void etcdSnapshot(
            @Parameters(paramLabel = "FILE", description = "A snapshot of an etcd.") Path file,
            @Mixin DataDirectoryOptions founder,
            @Option(
                            names = "--skip-hash-check",
                            description = "Take a file without a checksum, as member/snap/db.")
                    boolean skipHashCheck)
            throws IOException {
        var source = new EtcdSnapshot(new SnapshotFile(file), !skipHashCheck, RocksBackend::open);
        var hash = founder.directory().build(source.withoutAlarms(), StateRestore.DEFAULT);
        System.out.println("imported revision " + hash.revision());
    }
}
