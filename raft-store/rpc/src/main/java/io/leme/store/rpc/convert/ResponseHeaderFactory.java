package io.leme.store.rpc.convert;

import io.leme.store.consensus.LeaderView;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.ReadViewSource;
import io.leme.wire.rpc.ResponseHeader;

/// Creates response headers, which state cluster, member, revision and Raft term.
public final class ResponseHeaderFactory {
    private final long clusterId;
    private final LeaderView leadership;
    private final ReadViewSource views;

    public ResponseHeaderFactory(long clusterId, LeaderView leadership, ReadViewSource views) {
        this.clusterId = clusterId;
        this.leadership = leadership;
        this.views = views;
    }

    public ResponseHeader at(long revision) {
        return ResponseHeader.newBuilder()
                .setClusterId(clusterId)
                .setMemberId(leadership.self())
                .setRevision(revision)
                .setRaftTerm(leadership.term())
                .build();
    }

    public long term() {
        return leadership.term();
    }

    /// With the store's current revision.
    public ResponseHeader current() {
        return at(currentRevision());
    }

    long currentRevision() {
        try (ReadView view = views.open()) {
            return view.revision();
        }
    }
}
