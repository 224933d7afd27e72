package io.leme.testbed.load;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.PutResponse;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/// Creates the loads of KV requests.
public final class Loads {
    /// Below etcd's limit of 128 operations.
    public static final int PUTS_PER_TXN = 100;

    private static final int FILLING_IN_FLIGHT = 16;

    private Loads() {}

    /// Puts random keys.
    public static Load put(Connections connections, KeyGenerator keys) {
        return put(connections, keys, _ -> {});
    }

    public static Load put(
            Connections connections, KeyGenerator keys, Consumer<PutResponse> reader) {
        return GrpcLoad.of(
                connections,
                KVGrpc.getPutMethod(),
                sequence -> putRequest(keys.key(sequence), keys.value(sequence)),
                reader);
    }

    /// Puts every key once: request number n puts the keys n * 100 to n * 100 + 99, in one
    /// transaction.
    public static FixedCountRun fill(Connections connections, KeyGenerator keys, int inFlight) {
        Load load =
                GrpcLoad.of(
                        connections,
                        KVGrpc.getTxnMethod(),
                        sequence -> {
                            long first = sequence * PUTS_PER_TXN;
                            return puts(
                                    keys,
                                    LongStream.range(
                                            first, Math.min(keys.count(), first + PUTS_PER_TXN)));
                        });
        return FixedCountRun.of(load, Math.ceilDiv(keys.count(), PUTS_PER_TXN), inFlight);
    }

    /// Sends all requests of [#fill], and waits for them.
    public static void putAll(Connections connections, KeyGenerator keys)
            throws InterruptedException {
        fill(connections, keys, FILLING_IN_FLIGHT).require("filling the store");
    }

    /// Puts 100 keys that are far apart in each transaction. All requests together put no key
    /// twice: every second key if there are 200 keys for each request.
    ///
    /// @param requests the number of requests that will be sent
    public static Load scatter(Connections connections, KeyGenerator keys, long requests) {
        return GrpcLoad.of(
                connections,
                KVGrpc.getTxnMethod(),
                sequence ->
                        puts(
                                keys,
                                LongStream.range(0, PUTS_PER_TXN)
                                        .map(part -> 2 * (part * requests + sequence))
                                        .filter(number -> number < keys.count())));
    }

    private static TxnRequest puts(KeyGenerator keys, LongStream numbers) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        numbers.forEach(number -> {
            PutRequest put = putRequest(keys.at((int) number), keys.value(number));
            txn.addSuccess(RequestOp.newBuilder().setRequestPut(put));
        });
        return txn.build();
    }

    /// Reads one key, or `rangeKeys` adjacent keys if that is above 1.
    public static Load range(
            Connections connections, KeyGenerator keys, int rangeKeys, boolean serializable) {
        ByteString end = endOfPrefix(keys.prefix());
        return GrpcLoad.of(
                connections,
                KVGrpc.getRangeMethod(),
                sequence -> {
                    RangeRequest.Builder request =
                            RangeRequest.newBuilder()
                                    .setKey(keys.key(sequence))
                                    .setSerializable(serializable);
                    if (rangeKeys > 1) {
                        request.setRangeEnd(end).setLimit(rangeKeys);
                    }
                    return request.build();
                });
    }

    /// Reads one existing key, linearizably.
    public static Load get(Connections connections, KeyGenerator keys) {
        return range(connections, keys, 1, false);
    }

    /// Reads all keys. A response of another size than `responseBytes` counts as failed.
    public static Load fullRange(Connections connections, KeyGenerator keys, long responseBytes) {
        RangeRequest request = all(keys).build();
        return GrpcLoad.of(
                connections,
                ResponseSizeMarshaller.of(KVGrpc.getRangeMethod()),
                sequence -> request,
                bytes -> {
                    // Revision and Raft term in the header have a variable size.
                    if (Math.abs(bytes - responseBytes) > 64) {
                        throw new IllegalStateException(
                                "a response of %d bytes, not %d".formatted(bytes, responseBytes));
                    }
                });
    }

    /// Reads all keys through RangeStream. A request ends with its last message, and fails if the
    /// messages together are smaller than `responseBytes`, the size of the range in one message.
    public static Load fullRangeStream(
            Connections connections, KeyGenerator keys, long responseBytes) {
        var method = ResponseSizeMarshaller.of(KVGrpc.getRangeStreamMethod());
        RangeRequest request = all(keys).build();
        return new GrpcLoad(
                connections,
                (channel, _, done) -> {
                    var bytes = new AtomicLong();
                    Runnable end = () -> endStream(bytes.get(), responseBytes, done);
                    GrpcLoad.send(
                            channel,
                            method,
                            request,
                            bytes::addAndGet,
                            Load.Done.of(end, done::failed));
                });
    }

    private static void endStream(long bytes, long expected, Load.Done done) {
        if (bytes < expected) {
            done.failed(
                    new IllegalStateException(
                            "%d bytes in the stream, not %d".formatted(bytes, expected)));
        } else {
            done.succeeded();
        }
    }

    /// Counts all keys. Another count than that of the generator counts as failed.
    public static Load count(Connections connections, KeyGenerator keys) {
        RangeRequest request = all(keys).setCountOnly(true).build();
        return GrpcLoad.of(
                connections,
                KVGrpc.getRangeMethod(),
                sequence -> request,
                answer -> {
                    if (answer.getCount() != keys.count()) {
                        throw new IllegalStateException(
                                "a count of %d, not %d".formatted(answer.getCount(), keys.count()));
                    }
                });
    }

    /// A linearizable read of all keys.
    public static RangeRequest.Builder all(KeyGenerator keys) {
        return RangeRequest.newBuilder()
                .setKey(keys.prefix())
                .setRangeEnd(endOfPrefix(keys.prefix()));
    }

    /// The first key after all keys with this prefix, which must not end in 0xff.
    public static ByteString endOfPrefix(ByteString prefix) {
        byte[] end = prefix.toByteArray();
        end[end.length - 1]++;
        return ByteString.copyFrom(end);
    }

    /// Calls whose responses are received and not parsed.
    public static <Q, A> GrpcLoad.Caller unparsed(
            MethodDescriptor<Q, A> method, LongFunction<Q> requests) {
        var sizes = ResponseSizeMarshaller.of(method);
        return (channel, sequence, done) ->
                GrpcLoad.send(channel, sizes, requests.apply(sequence), _ -> {}, done);
    }

    public static PutRequest putRequest(ByteString key, ByteString value) {
        return PutRequest.newBuilder().setKey(key).setValue(value).build();
    }

    /// Reads responses as their number of bytes only, because decoding ten thousand keys would cost
    /// this process more than sending them costs a server.
    static final class ResponseSizeMarshaller implements MethodDescriptor.Marshaller<Long> {
        private ResponseSizeMarshaller() {}

        /// Replaces the response type of a method by the response size.
        static <Q, A> MethodDescriptor<Q, Long> of(MethodDescriptor<Q, A> method) {
            return method.toBuilder(method.getRequestMarshaller(), new ResponseSizeMarshaller())
                    .build();
        }

        @Override
        public InputStream stream(Long value) {
            throw new UnsupportedOperationException("responses are only read");
        }

        @Override
        public Long parse(InputStream stream) {
            try {
                long bytes = 0;
                for (int left = stream.available(); left > 0; left = stream.available()) {
                    bytes += stream.skip(left);
                }
                return bytes;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
