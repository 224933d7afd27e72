package org.apache.ratis.server.impl;

import java.util.concurrent.CompletableFuture;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.ClientInvocationId;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/// Turns off what Ratis records for its own clients with every entry, on every member: the replies
/// for repeated calls, each client's last write, and the commit indexes of all members. The store
/// repeats no call, and has its own read index.
public final class ClientCaches {
    private ClientCaches() {}

    /// Called once, before the server starts.
    public static void disable(RaftServer.Division division) {
        RaftProperties properties = division.getRaftServer().getProperties();
        RatisInternals.RETRY_CACHE.set(division, new NoRetries(properties));
        RatisInternals.WRITE_INDEXES.set(division, new NoWriteIndexes(properties));
        RatisInternals.COMMIT_INFOS.set(division, new NoCommitInfos());
    }

    private static final class NoRetries extends RetryCacheImpl {
        NoRetries(RaftProperties properties) {
            super(properties);
        }

        @Override
        CacheEntry getOrCreateEntry(ClientInvocationId call) {
            return new CacheEntry(call);
        }

        @Override
        CacheQueryResult queryCache(RaftClientRequest request) {
            return new CacheQueryResult(new CacheEntry(ClientInvocationId.valueOf(request)), false);
        }
    }

    private static final class NoWriteIndexes extends WriteIndexCache {
        NoWriteIndexes(RaftProperties properties) {
            super(properties);
        }

        @Override
        void add(ClientId client, CompletableFuture<Long> index) {}
    }

    /// Ratis would also purge its log by these, were it not set to purge up to the snapshot.
    private static final class NoCommitInfos extends CommitInfoCache {
        @Override
        CommitInfoProto update(RaftPeer member, long index) {
            return CommitInfoProto.getDefaultInstance();
        }

        @Override
        long update(RaftPeerId member, long index) {
            return index;
        }
    }
}
