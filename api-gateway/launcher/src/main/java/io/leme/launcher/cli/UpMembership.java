package io.leme.launcher.cli;

import io.leme.common.cli.CommandLine;
import io.leme.launcher.flag.JoinOptions;
import io.leme.launcher.flag.MoveOptions;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.machine.Join;
import io.leme.launcher.machine.MachineFiles;
import io.leme.launcher.machine.Move;
import io.leme.launcher.machine.StartFlags;
import io.leme.machinery.pki.AtomicFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/// The steps of `leme up` that change a machine's place in its cluster before anything starts.
public final class UpMembership {
    private UpMembership() {}

    /// Joins or moves if the line asks for it, and returns the flags of this start.
    public static StartFlags settle(CommandLine line) throws IOException, InterruptedException {
        StartFlags flags = StartFlags.of(line, UpMembership::join);
        var options = new MoveOptions(line);
        UpSettings settings = flags.settings();
        if (options.isMoved()) {
            List<String> peers = options.peerUrls(settings);
            if (!settings.inMemory() && Files.exists(settings.data().cluster())) {
                try (var _ = DirectoryLock.acquire(settings.data().lock())) {
                    new Move(settings.data()).begin(settings, peers);
                }
            }
        }
        return flags;
    }

    private static void join(CommandLine line) throws IOException, InterruptedException {
        UpDataDirectory data = UpDataDirectory.of(line);
        var options = new JoinOptions(line);
        Optional<URI> cluster = options.gateway();
        if (cluster.isPresent()) {
            AtomicFiles.createFolder(data.root());
            try (var _ = DirectoryLock.acquire(data.lock())) {
                new Join(
                                options,
                                new MachineFiles(data),
                                Clock.systemUTC(),
                                place -> PortCheck.require(place.bindAddress(), place.ports()))
                        .run(cluster.get());
            }
        }
    }
}
