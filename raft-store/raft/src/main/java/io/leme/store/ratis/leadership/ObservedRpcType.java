package io.leme.store.ratis.leadership;

import io.leme.store.ratis.peer.PeerRpc;
import io.leme.store.ratis.replication.DuplicateFollowerAppender;
import io.leme.store.ratis.replication.InlineLogAppender;
import java.util.function.Function;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/// Gives Ratis our transport ([PeerRpc]), and appenders whose replies [FollowerObserver] sees.
///
/// Public, with a constructor without parameters, because Ratis creates it by its class name; the
/// parts travel in Ratis' `Parameters`.
public final class ObservedRpcType implements RpcType {
    private static final String FACTORY = "io.leme.factory";

    /// Has Ratis use this transport.
    public static void install(
            FollowerObserver observer,
            Function<RpcType, PeerRpc> transport,
            RaftProperties properties,
            Parameters parameters) {
        properties.set("raft.rpc.type", ObservedRpcType.class.getName());
        parameters.put(
                FACTORY,
                new Factory(observer, transport.apply(new ObservedRpcType())),
                Factory.class);
    }

    @Override
    public String name() {
        return "LEME";
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return parameters.getNonNull(FACTORY, Factory.class);
    }

    private record Factory(FollowerObserver observer, PeerRpc transport) implements ServerFactory {
        @Override
        public RpcType getRpcType() {
            return transport.getRpcType();
        }

        @Override
        public RaftServerRpc newRaftServerRpc(RaftServer server) {
            return transport;
        }

        @Override
        public LogAppender newLogAppender(
                RaftServer.Division division, LeaderState state, FollowerInfo follower) {
            LeaderTerm term = observer.termOf(division, state);
            if (term.isFirstAppender(follower.getId())
                    && DuplicateFollowerAppender.isNeeded(division, follower.getId())) {
                return new DuplicateFollowerAppender(division, state, follower);
            }
            InlineLogAppender appender =
                    observer.newAppender(
                            division,
                            new ObservedLeaderState(division, state, term, observer),
                            follower);
            term.add(appender);
            return appender;
        }
    }
}
