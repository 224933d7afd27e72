package io.leme.testbed.load;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;
import java.util.function.LongBinaryOperator;
import java.util.function.LongFunction;

/// Creates the loads of KV requests.
public final class Loads {
    /// Below etcd's limit of 128 operations.
    public static final int PUTS_PER_TXN = 100;

    private static final int FILLING_IN_FLIGHT = 16;

    /// Revision and Raft term in the header of a response have a variable size.
    private static final int MAX_HEADER_CHANGE_BYTES = 64;

    private Loads() {}

    /// Puts random keys.
    public static Load put(Connections connections, KeyGenerator keys) {
        return GrpcLoad.of(connections, KVGrpc.getPutMethod(), keys::put);
    }

    /// Puts random keys, whose values begin with the time at which they were sent.
    public static Load stampedPut(Connections connections, KeyGenerator keys) {
        return GrpcLoad.of(
                connections,
                KVGrpc.getPutMethod(),
                i -> putRequest(keys.key(i), stamped(System.nanoTime(), keys.value(i))));
    }

    /// Puts a new key with a new lease of two seconds.
    public static void putWithNewLease(Channel channel, long sequence, Load.Done done) {
        var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("/leased/" + sequence));
        Runnable granted =
                () -> GrpcLoad.send(channel, KVGrpc.getPutMethod(), put.build(), _ -> {}, done);
        GrpcLoad.send(
                channel,
                LeaseGrpc.getLeaseGrantMethod(),
                LeaseGrantRequest.newBuilder().setTTL(2).build(),
                lease -> put.setLease(lease.getID()),
                Load.Done.of(granted, done::failed));
    }

    /// Replaces the first 8 bytes of `value` by `nanos`. The result has at least these 8 bytes.
    public static ByteString stamped(long nanos, ByteString value) {
        byte[] stamped = Arrays.copyOf(value.toByteArray(), Math.max(Long.BYTES, value.size()));
        ByteBuffer.wrap(stamped).putLong(nanos);
        return UnsafeByteOperations.unsafeWrap(stamped);
    }

    /// The transactions by which Kubernetes updates an object: if the key still has the last read
    /// mod revision, put it, else get it. The mod revisions come from the responses, so nearly
    /// every transaction puts. One of two concurrent transactions on the same key fails its
    /// comparison.
    ///
    /// @param edits whether a value changes little, and begins with the time at which it was due
    public static Load updates(Connections connections, KeyGenerator keys, boolean edits) {
        var modRevisions = new AtomicLongArray(keys.count());
        return GrpcLoad.of(
                connections,
                (channel, i, done) -> {
                    int number = keys.number(i);
                    ByteString value =
                            edits ? stamped(done.dueAt(), keys.editedValue(i)) : keys.value(i);
                    PutRequest put = putRequest(keys.at(number), value);
                    TxnRequest txn = update(modRevisions.get(number), put);
                    Consumer<TxnResponse> reader =
                            answer -> modRevisions.set(number, modRevision(answer));
                    GrpcLoad.send(channel, KVGrpc.getTxnMethod(), txn, reader, done);
                });
    }

    /// The put if the key still has that mod revision, and else a read of the key.
    public static TxnRequest update(long modRevision, PutRequest put) {
        ByteString key = put.getKey();
        var unchanged =
                Compare.newBuilder()
                        .setTarget(Compare.CompareTarget.MOD)
                        .setKey(key)
                        .setModRevision(modRevision);
        return TxnRequest.newBuilder()
                .addCompare(unchanged.setResult(Compare.CompareResult.EQUAL))
                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                .addFailure(
                        RequestOp.newBuilder()
                                .setRequestRange(RangeRequest.newBuilder().setKey(key)))
                .build();
    }

    private static long modRevision(TxnResponse answer) {
        if (answer.getSucceeded()) {
            return answer.getHeader().getRevision();
        }
        RangeResponse read = answer.getResponses(0).getResponseRange();
        return read.getKvsCount() == 0 ? 0 : read.getKvs(0).getModRevision();
    }

    /// Puts every key once: request number n puts the keys n * 100 to n * 100 + 99, in one
    /// transaction.
    public static FixedCountRun fill(Connections connections, KeyGenerator keys, int inFlight) {
        Load load = batches(connections, keys, (request, part) -> request * PUTS_PER_TXN + part);
        return FixedCountRun.of(load, Math.ceilDiv(keys.count(), PUTS_PER_TXN), inFlight);
    }

    /// Sends all requests of [#fill], and waits for them.
    public static void putAll(Connections connections, KeyGenerator keys)
            throws InterruptedException {
        fill(connections, keys, FILLING_IN_FLIGHT).require("filling the store");
    }

    /// Transactions of 100 puts.
    ///
    /// @param numbers that of a key, from those of the request and of its put; too high ones are
    ///   left out
    public static Load batches(
            Connections connections, KeyGenerator keys, LongBinaryOperator numbers) {
        return GrpcLoad.of(
                connections,
                KVGrpc.getTxnMethod(),
                sequence -> {
                    TxnRequest.Builder txn = TxnRequest.newBuilder();
                    for (int part = 0; part < PUTS_PER_TXN; part++) {
                        long number = numbers.applyAsLong(sequence, part);
                        if (number < keys.count()) {
                            txn.addSuccessBuilder()
                                    .setRequestPut(
                                            putRequest(keys.at((int) number), keys.value(number)));
                        }
                    }
                    return txn.build();
                });
    }

    /// Reads one key, or `rangeKeys` adjacent keys if that is above 1.
    public static Load range(
            Connections connections, KeyGenerator keys, int rangeKeys, boolean serializable) {
        ByteString end = endOfPrefix(keys.prefix());
        return GrpcLoad.of(
                connections,
                KVGrpc.getRangeMethod(),
                i -> {
                    var request =
                            RangeRequest.newBuilder()
                                    .setKey(keys.key(i))
                                    .setSerializable(serializable);
                    return (rangeKeys > 1 ? request.setRangeEnd(end).setLimit(rangeKeys) : request)
                            .build();
                });
    }

    /// Reads one existing key, linearizably.
    public static Load get(Connections connections, KeyGenerator keys) {
        return range(connections, keys, 1, false);
    }

    /// Reads all keys, through Range or RangeStream. A request fails if its response has another
    /// size than `responseBytes`, or if the messages of its stream together are smaller.
    public static Load fullRange(
            Connections connections, KeyGenerator keys, boolean streamed, long responseBytes) {
        var method =
                streamed ? sizes(KVGrpc.getRangeStreamMethod()) : sizes(KVGrpc.getRangeMethod());
        RangeRequest request = all(keys).build();
        return GrpcLoad.of(
                connections,
                (channel, _, done) -> {
                    var bytes = new AtomicLong();
                    Runnable end =
                            () -> {
                                long surplus = bytes.get() - responseBytes;
                                if (streamed
                                        ? surplus >= 0
                                        : Math.abs(surplus) <= MAX_HEADER_CHANGE_BYTES) {
                                    done.succeeded();
                                } else {
                                    done.failed(
                                            new IOException(
                                                    bytes + " bytes, not " + responseBytes));
                                }
                            };
                    GrpcLoad.send(
                            channel,
                            method,
                            request,
                            bytes::addAndGet,
                            Load.Done.of(end, done::failed));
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
        var sizes = sizes(method);
        return (channel, i, done) ->
                GrpcLoad.send(channel, sizes, requests.apply(i), _ -> {}, done);
    }

    public static PutRequest putRequest(ByteString key, ByteString value) {
        return PutRequest.newBuilder().setKey(key).setValue(value).build();
    }

    /// Reads the responses of a method as their number of bytes only, because decoding ten thousand
    /// keys would cost this process more than sending them costs a server.
    private static <Q, A> MethodDescriptor<Q, Long> sizes(MethodDescriptor<Q, A> method) {
        return method.toBuilder(method.getRequestMarshaller(), new ResponseSizeMarshaller())
                .build();
    }

    private static final class ResponseSizeMarshaller implements MethodDescriptor.Marshaller<Long> {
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
