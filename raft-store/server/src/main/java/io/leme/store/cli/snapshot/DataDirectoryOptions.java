package io.leme.store.cli.snapshot;

import io.leme.common.cli.CommandLine;
import io.leme.store.config.StoreSettings;
import io.leme.store.config.StoreSettings.Request;
import io.leme.store.offline.DataDirectoryBuilder;
import io.leme.store.server.BackupImport;
import io.leme.store.server.UpRestore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The options that describe the member whose data directory is created, with etcd's names. The
/// member has to be started with the same values.
final class DataDirectoryOptions {
    static final List<String> OF_MEMBER =
            List.of(
                    "--name",
                    "--data-dir",
                    "--initial-cluster",
                    "--initial-cluster-token",
                    "--initial-advertise-peer-urls");

    private DataDirectoryOptions() {}

    static DataDirectoryBuilder builder(CommandLine line) throws IOException {
        StoreSettings settings = settings(line);
        if (line.isGiven("--up-data-dir")) {
            // As `leme up` makes it, which leaves the permissions of an existing one alone.
            Files.createDirectories(
                    Path.of(line.text("--up-data-dir")),
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx------")));
        }
        return BackupImport.builder(settings);
    }

    private static StoreSettings settings(CommandLine line) {
        List<String> flags = new ArrayList<>();
        OF_MEMBER.stream()
                .filter(line::isGiven)
                .forEach(flag -> flags.add(flag + "=" + line.text(flag)));
        if (line.isGiven("--up-data-dir")) {
            if (!List.of("--name=default").containsAll(flags)) {
                line.problem("--up-data-dir takes the place of --name, --data-dir and --initial-*");
            }
            flags.addAll(UpRestore.memberFlags(Path.of(line.text("--up-data-dir"))));
        }
        flags.add("--max-storage-format=" + line.text("--max-storage-format"));
        return ((Request.Start) StoreSettings.parse(flags, Map.of())).settings();
    }
}
