package io.leme.launcher.machine;

import io.leme.common.file.DurableFiles;
import io.leme.gateway.server.AdvertisedAddress;
import io.leme.gateway.server.StartupException;
import io.leme.launcher.flag.MoveOptions;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.machinery.meta.format.IpAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/// Gives a machine of a cluster another address. The file `cluster/moved-from` has its old peer URL
/// until the log has the new one, and each start goes on with the move while it exists.
public record Move(UpDataDirectory data) {

    private Path marker() {
        return data.cluster().resolve("moved-from");
    }

    private Optional<MachineFiles.Saved> member() throws IOException {
        return new MachineFiles(data).savedWithPeers();
    }

    /// As [MoveOptions#chooseAddress].
    void chooseAddress(MoveOptions options) throws IOException {
        member().ifPresent(saved -> {
            String host = URI.create(saved.peerUrl()).getHost().replaceAll("[\\[\\]]", "");
            options.chooseAddress(
                    saved.flags(),
                    Optional.of(host)
                            .filter(each -> IpAddress.parse(each).isPresent())
                            .filter(_ -> saved.behindNat() || PeerPorts.isLocal(saved.peerUrl())));
        });
    }

    /// Records the new address in the data directory, if the command line has `--moved`.
    ///
    /// @throws StartupException if the original answers
    void begin(UpSettings settings, MoveOptions options) throws IOException {
        if (options.isMoved()) {
            List<String> movedPeers = options.peerUrls(settings);
            if (!settings.inMemory() && Files.exists(data.cluster())) {
                try (var _ = DirectoryLock.acquire(data.lock())) {
                    begin(settings, movedPeers);
                }
            }
        }
    }

    /// @param movedPeers the new peer URLs of other members
    private void begin(UpSettings settings, List<String> movedPeers) throws IOException {
        var files = new MachineFiles(data);
        Optional<MachineFiles.Saved> member = member();
        String url = settings.advertisedUrl(settings.peerPort());
        // Other starts need no move, or get the refusal of MachineCheck.
        if (member.isEmpty()
                || !member.get().name().equals(settings.machine().name())
                || !Files.exists(data.store())
                || (member.get().peerUrl().equals(url) && !Files.exists(marker()))) {
            return;
        }
        MachineFiles.Saved saved = member.get();
        if (settings.machine().address().isEmpty()
                || settings.peerPort() == 0
                || !PeerPorts.isLocal(AdvertisedAddress.url(settings.host(), 1))) {
            throw new StartupException(
                    "--moved needs a --bind-address of this machine, and a fixed --peer-port");
        }
        if (!movedPeers.contains(saved.peerUrl())
                && PeerPorts.isMember(saved.peerUrl(), data.authority())) {
            throw new StartupException(
                    ("--moved: member %s is still running at %s; stop it first. If another member"
                                    + " has that address now, name it in --moved-peers")
                            .formatted(saved.name(), saved.peerUrl()));
        }
        if (!Files.exists(marker())) {
            DurableFiles.writePublic(marker(), saved.peerUrl());
            DurableFiles.sync(data.cluster());
        }
        SavedFlags flags = saved.flags();
        files.save(
                new MachineFiles.Saved(
                        saved.name(),
                        url,
                        !PeerPorts.isLocal(url),
                        saved.token(),
                        // The old URL too, because its answer would be that of the original.
                        Stream.of(saved.peers(), movedPeers, List.of(saved.peerUrl()))
                                .flatMap(List::stream)
                                .filter(each -> !each.equals(url))
                                .distinct()
                                .toList(),
                        new SavedFlags(
                                settings.machine().flags().own(), flags.shared(), flags.files())));
    }

    /// Completes when no move is pending.
    ///
    /// @param store moves the member, given the URLs at which others may be
    public CompletableFuture<Void> finish(Function<List<String>, CompletableFuture<Void>> store)
            throws IOException {
        if (!Files.exists(marker())) {
            return CompletableFuture.completedFuture(null);
        }
        return store.apply(member().map(MachineFiles.Saved::peers).orElse(List.of()))
                .thenRunAsync(this::deleteMarker, Thread::startVirtualThread);
    }

    private void deleteMarker() {
        try {
            Files.delete(marker());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        DurableFiles.sync(data.cluster());
    }
}
