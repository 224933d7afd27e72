package io.leme.store.consensus.ratis.patch;

import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;

/// A request for a vote, from whose reply the order to shut down is removed.
///
/// A leader of Ratis 3.3.0 gives that order to a candidate that has no vote in its configuration,
/// and the candidate closes its log without telling why. That would look like a failure. The member
/// asks the leader itself whether it was removed from the cluster, and then stops in order.
///
/// Tests: `InlineAcknowledgementsTest`, `GrowthTest`.
final class ShutdownOrderFilter<Q, R> extends SimpleForwardingClientCall<Q, R> {
    ShutdownOrderFilter(ClientCall<Q, R> call) {
        super(call);
    }

    @Override
    public void start(Listener<R> ratis, Metadata headers) {
        super.start(
                new SimpleForwardingClientCallListener<>(ratis) {
                    @Override
                    @SuppressWarnings("unchecked")
                    public void onMessage(R message) {
                        var reply = (RequestVoteReplyProto) message;
                        super.onMessage((R) reply.toBuilder().clearShouldShutdown().build());
                    }
                },
                headers);
    }
}
