package io.leme.launcher.cli;

import io.leme.common.file.DurableFiles;
import io.leme.gateway.server.GatewayServer;
import io.leme.launcher.flag.UpDataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// Rolls back the first start of `leme up` if it fails before serving: removes the store, the
/// backup marker and the generated encryption key. Certificates are kept, because each start issues
/// the ones it needs.
final class FirstStart implements AutoCloseable {
    private final List<Path> created;
    private volatile BooleanSupplier served = () -> false;

    private FirstStart(List<Path> created) {
        this.created = created;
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
        // That of a store that has been removed.
        Files.deleteIfExists(data.workersMarker());
        return new FirstStart(
                Stream.of(data.store(), data.members(), data.backupMarker(), data.encryption())
                        .filter(FirstStart::isAbsent)
                        .toList());
    }

    /// Whether this start makes the store, and no other machine has its data.
    boolean founds() {
        return !created.isEmpty();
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
