package io.leme.launcher.cli;

import io.leme.common.file.DurableFiles;
import io.leme.gateway.server.GatewayServer;
import io.leme.gateway.server.StartupException;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.machinery.pki.IdentityFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// Tells the first start of `leme up` from one that has lost its store.
///
/// A first start that fails before serving is rolled back: that removes the store, the backup
/// marker, the generated encryption key and the front proxy's identity. Other certificates are
/// kept, because each start issues the ones it needs.
final class FirstStart implements AutoCloseable {
    private final List<Path> created;
    private volatile BooleanSupplier served = () -> false;

    private FirstStart(List<Path> created) {
        this.created = created;
    }

    /// Refuses to found an empty cluster with the keys of one that has served. Its clients would
    /// take their data for deleted, and get revisions and fencing tokens a second time.
    ///
    /// For a machine without peers.
    static void requireStoreIfServed(UpSettings settings) throws IOException {
        UpDataDirectory data = settings.data();
        boolean copiesAgain =
                settings.follows()
                        || (settings.from().isPresent() && Files.exists(data.backupMarker()));
        if (copiesAgain
                || !hasServed(data)
                || EmbeddedStore.hasData(data.store())
                || LocalMembers.existIn(data)) {
            return;
        }
        throw new StartupException(
                """
                %1$s has the keys of a cluster, but %2$s is missing, and its clients would take an \
                empty store for theirs. Do one of these:
                  put it back, or mount its disk
                  restore a backup: leme restore FILE --key-file KEY --data-dir NEW_DIRECTORY
                  restore a snapshot, without %3$s: leme snapshot restore FILE --up-data-dir %1$s
                  begin empty, with new keys: name another --data-dir, or move %4$s away too\
                """
                        .formatted(
                                data.root(),
                                isAbsent(data.members()) ? "its store" : "the data of most members",
                                isAbsent(data.members()) ? data.store() : data.members(),
                                data.keys()));
    }

    /// Without the CA, no client trusts a new cluster. Without the operator's certificate, the keys
    /// are prepared by hand or those of `leme gateway`, and any sign is of others.
    private static boolean hasServed(UpDataDirectory data) {
        IdentityFiles authority = data.identity("ca");
        return (Files.exists(authority.certificate()) || Files.exists(authority.key()))
                && Files.exists(data.identity("operator").certificate())
                && signsOfStore(data).anyMatch(Files::exists);
    }

    /// Files that are written only when there is a store.
    private static Stream<Path> signsOfStore(UpDataDirectory data) {
        return Stream.of(
                frontProxy(data).certificate(),
                frontProxy(data).key(),
                data.endpoints(),
                data.workersMarker(),
                data.cluster().resolve("restore"));
    }

    /// Issued only after a store has started, so it marks even a copy of `pki/` alone.
    private static IdentityFiles frontProxy(UpDataDirectory data) {
        return data.identity("front-proxy/client");
    }

    /// Has no effect on a directory that has a store, or whose member others may count on.
    ///
    /// @param data stays locked until the result is closed
    static FirstStart in(UpDataDirectory data, boolean hasPeers) throws IOException {
        if (hasPeers || !isAbsent(data.store()) || !isAbsent(data.members())) {
            return new FirstStart(List.of());
        }
        // A start that was killed while it read a backup has left it.
        Files.deleteIfExists(data.backupMarker());
        // Those of a store that has been removed together with its keys.
        signsOfStore(data).forEach(DurableFiles::deleteTree);
        IdentityFiles proxy = frontProxy(data);
        return new FirstStart(
                Stream.of(
                                proxy.certificate(),
                                proxy.key(),
                                data.store(),
                                data.members(),
                                data.backupMarker(),
                                data.encryption())
                        .filter(FirstStart::isAbsent)
                        .toList());
    }

    private static boolean isAbsent(Path file) {
        return Files.notExists(file, LinkOption.NOFOLLOW_LINKS);
    }

    /// Nothing is taken back once clients could write through this gateway.
    void watch(GatewayServer gateway) {
        served = gateway::hasServed;
    }

    /// Has to be called after the store is closed.
    @Override
    public void close() {
        if (!served.getAsBoolean()) {
            created.forEach(DurableFiles::deleteTree);
        }
    }
}
