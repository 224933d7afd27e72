package io.leme.client.grpc.channel;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.leme.client.grpc.channel.ProbeRound.Ending;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// A linearizable read of one key, which a member answers only once it has reached the leader and
/// applied all that is committed.
///
/// It carries no token, because the login may itself wait for a sick member. It needs none: etcd
/// and Leme check permissions after that wait, so a denial is as good as a value.
record ReadProbe(ByteString key) {
    /// The key that `etcdctl endpoint health` reads.
    static final ReadProbe STANDARD = new ReadProbe(ByteString.copyFromUtf8("health"));

    private static final CallOptions.Key<Boolean> OPTION =
            CallOptions.Key.createWithDefault("probe", false);
    private static final long TIMEOUT_SECONDS = 4;

    /// Empty unless the request reads a single key, because other requests may be expensive.
    static Optional<ReadProbe> imitating(Object request) {
        return request instanceof RangeRequest range && range.getRangeEnd().isEmpty()
                ? Optional.of(new ReadProbe(range.getKey()))
                : Optional.empty();
    }

    static boolean isProbe(CallOptions options) {
        return options.getOption(OPTION);
    }

    void send(Channel channel, Consumer<Ending> onEnd) {
        CallOptions options =
                CallOptions.DEFAULT
                        .withOption(OPTION, true)
                        .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        var call = channel.newCall(KVGrpc.getRangeMethod(), options);
        call.start(
                new ClientCall.Listener<RangeResponse>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        onEnd.accept(ending(status));
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(RangeRequest.newBuilder().setKey(key).setLimit(1).build());
        call.halfClose();
    }

    /// A server ends a call whose deadline has passed with one of three codes.
    private static Ending ending(Status status) {
        if (UserAuthentication.NO_USER.equals(status.getDescription())) {
            return Ending.ANSWERED;
        }
        return switch (status.getCode()) {
            case OK, PERMISSION_DENIED -> Ending.ANSWERED;
            case DEADLINE_EXCEEDED, CANCELLED, UNKNOWN, RESOURCE_EXHAUSTED -> Ending.UNANSWERED;
            default -> Ending.FAILED;
        };
    }
}
