package io.leme.client.grpc.channel;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.wire.history.HistoryGrpc;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.WatchGrpc;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/// Adds a prefix to the keys of requests and removes it from those of responses, as etcd's package
/// `clientv3/namespace` does.
///
/// In these services every key is in a field `key`, with the end of its range in `range_end`, at
/// any depth. The only exception is the list of a lease's keys.
final class KeyNamespace implements ClientInterceptor {
    private static final Set<String> SERVICES =
            Set.of(
                    KVGrpc.SERVICE_NAME,
                    WatchGrpc.SERVICE_NAME,
                    LeaseGrpc.SERVICE_NAME,
                    HistoryGrpc.SERVICE_NAME);
    private static final ByteString NO_END = ByteString.copyFrom(new byte[] {0});

    private final ByteString prefix;
    private final ByteString endOfPrefix;

    KeyNamespace(ByteSequence prefix) {
        this.prefix = ByteString.copyFrom(prefix.array());
        this.endOfPrefix = ByteString.copyFrom(KeyRange.prefix(prefix).end().array());
    }

    @Override
    public <ReqT, RespT> ClientCall<ReqT, RespT> interceptCall(
            MethodDescriptor<ReqT, RespT> method, CallOptions options, Channel next) {
        ClientCall<ReqT, RespT> call = next.newCall(method, options);
        if (!SERVICES.contains(method.getServiceName())) {
            return call;
        }
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<RespT> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<RespT>(listener) {
                            @Override
                            public void onMessage(RespT response) {
                                super.onMessage(withoutPrefix(response));
                            }
                        },
                        headers);
            }

            @Override
            public void sendMessage(ReqT request) {
                super.sendMessage(withPrefix(request));
            }
        };
    }

    <T> T withPrefix(T request) {
        return rewrite(
                request,
                (field, value) ->
                        switch (field) {
                            case "key" -> prefix.concat((ByteString) value);
                            case "range_end" ->
                                    value.equals(NO_END)
                                            ? endOfPrefix
                                            : prefix.concat((ByteString) value);
                            default -> value;
                        });
    }

    <T> T withoutPrefix(T response) {
        return rewrite(
                response,
                (field, value) ->
                        switch (field) {
                            case "key" -> ((ByteString) value).substring(prefix.size());
                            case "keys" -> ownKeys((List<?>) value);
                            default -> value;
                        });
    }

    /// Other clients may have attached keys to the same lease.
    private List<ByteString> ownKeys(List<?> keys) {
        return keys.stream()
                .map(ByteString.class::cast)
                .filter(key -> key.size() > prefix.size() && key.startsWith(prefix))
                .map(key -> key.substring(prefix.size()))
                .toList();
    }

    /// Copies a message and those inside it.
    ///
    /// @param change from the name and the value of each field of bytes that is not empty, to its
    ///   new value
    @SuppressWarnings("unchecked") // The builder of a message builds the same class.
    private static <T> T rewrite(T message, BiFunction<String, Object, Object> change) {
        Message original = (Message) message;
        Message.Builder copy = original.toBuilder();
        original.getAllFields()
                .forEach((field, value) -> {
                    if (field.getType() == FieldDescriptor.Type.BYTES) {
                        copy.setField(field, change.apply(field.getName(), value));
                    } else if (field.getType() == FieldDescriptor.Type.MESSAGE) {
                        copy.setField(
                                field,
                                value instanceof List<?> list
                                        ? list.stream().map(each -> rewrite(each, change)).toList()
                                        : rewrite(value, change));
                    }
                });
        return (T) copy.build();
    }
}
