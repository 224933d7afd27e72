package io.leme.store.ratis;

import org.apache.ratis.server.RaftServer;

/// Lets the thread that applies an entry wait until the entry's caller is registered.
///
/// Ratis registers the caller after the entry is in the log, under the server's lock, and looks for
/// a caller once, when the entry is applied. With a fast disk an entry can be written, committed
/// and applied before that: its caller would never get a reply, and the next entry would wait for
/// it.
///
/// Test: `ReplicationTest`.
final class PendingReply {
    private PendingReply() {}

    static void awaitRegistration(RaftServer.Division division) {
        synchronized (division) {
            // Registration is over as soon as the lock is free.
        }
    }
}
