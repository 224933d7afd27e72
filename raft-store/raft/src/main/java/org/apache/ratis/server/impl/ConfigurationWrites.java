package org.apache.ratis.server.impl;

import java.io.IOException;
import java.util.List;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.apache.ratis.server.storage.SynchronizedStorage;
import org.apache.ratis.util.MemoizedCheckedSupplier;

/// Lets one thread at a time save the configuration.
///
/// Ratis saves it when it applies its entry and when a snapshot is offered, without a lock and
/// through the same temporary file. A member that returns after a long absence does both at once,
/// so one thread can rename the file that the other has just emptied.
///
/// Test: `ConfigurationWritesTest`.
public final class ConfigurationWrites {
    private ConfigurationWrites() {}

    /// Called once, before the server starts.
    @SuppressWarnings("unchecked")
    public static void serialize(RaftServer.Division division) {
        ServerState state = ((RaftServerImpl) division).getState();
        var original =
                (MemoizedCheckedSupplier<RaftStorageImpl, IOException>)
                        RatisInternals.STORAGE.get(state);
        MemoizedCheckedSupplier<RaftStorageImpl, IOException> patched =
                MemoizedCheckedSupplier.valueOf(() -> takeOver(original.get()));
        RatisInternals.STORAGE.set(state, patched);
    }

    private static RaftStorageImpl takeOver(RaftStorageImpl opened) {
        var storage = new SynchronizedStorage(opened);
        for (var field : List.of(RatisInternals.STORAGE_DIRECTORY, RatisInternals.METADATA)) {
            field.set(storage, field.get(opened));
        }
        return storage;
    }
}
