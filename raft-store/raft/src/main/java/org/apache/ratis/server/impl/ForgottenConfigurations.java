package org.apache.ratis.server.impl;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;

/// Restores configurations that Ratis has dropped although they are still in the log.
///
/// A follower of Ratis drops all configurations from the first entry of a message on, also when the
/// message is a late copy and replaces nothing. If the message does replace entries, their removal
/// drops the configurations of the message itself. It would count votes by older members than its
/// log has.
///
/// Test: `ChangingVotersTest`.
public final class ForgottenConfigurations {
    private ForgottenConfigurations() {}

    /// Puts those of the entries from `first` to `last` in force, unless a later one is.
    public static void restore(RaftServer.Division division, long first, long last)
            throws IOException {
        RaftServerImpl server = (RaftServerImpl) division;
        RaftLog log = server.getRaftLog();
        synchronized (server) {
            if (server.getRaftConf().getLogEntryIndex() >= last) {
                return;
            }
            for (long index = first; index <= Math.min(last, log.getNextIndex() - 1); index++) {
                LogEntryProto entry = log.get(index);
                if (entry != null && entry.hasConfigurationEntry()) {
                    server.getState().setRaftConf(LogProtoUtils.toRaftConfiguration(entry));
                }
            }
        }
    }
}
