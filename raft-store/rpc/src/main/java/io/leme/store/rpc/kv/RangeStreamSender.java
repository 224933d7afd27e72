package io.leme.store.rpc.kv;

import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Range;
import io.leme.store.command.Range.RevisionBounds;
import io.leme.store.command.Range.SortOrder;
import io.leme.store.command.Range.SortTarget;
import io.leme.store.command.Result;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.store.rpc.call.BlockingCall;
import io.leme.store.rpc.call.BlockingSender;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.store.service.Caller;
import io.leme.store.service.KeyValueOperations;
import io.leme.wire.rpc.RangeResponse;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;

/// Sends a range as a stream of messages, all of one revision. Each has some of the keys; the last
/// one also has header, count and `more`, so that the merged messages equal the response of a
/// Range. The first message has ten keys; the number is doubled or halved to keep messages near the
/// size of the largest request.
///
/// A message is sent by the thread that has read it, so the heap holds no more messages than there
/// are such threads. Like the response of a Range, it is refused when there is no memory for it.
record RangeStreamSender(
        KeyValueOperations keyValues,
        Range request,
        boolean serializable,
        Caller caller,
        Output output)
        implements BlockingCall.Sender {
    private static final int FIRST_KEYS = 10;

    /// The client, and the target size of the messages.
    ///
    /// @param metered reserves the memory of the keys that a sink takes, until the call ends
    /// @param room admits a message of so many bytes, after the previous one was taken
    record Output(
            BlockingSender<BufferedRangeResponse> sender,
            StreamObserver<BufferedRangeResponse> observer,
            ResponseHeaderFactory headers,
            ChunkPool chunks,
            int messageBytes,
            UnaryOperator<KeySink> metered,
            LongPredicate room) {}

    @Override
    public void send() throws StatusException {
        Range all = page(request.range(), 0, request.revision(), true);
        Result.Ranged counted = keyValues.range(all, serializable, caller).join();
        boolean more = request.limit() > 0 && counted.count() > request.limit();
        RangeResponse last =
                RangeResponse.newBuilder()
                        .setHeader(output.headers.at(counted.revision()))
                        .setCount(counted.count())
                        .setMore(more && !request.countOnly())
                        .build();
        long revision = request.revision() > 0 ? request.revision() : counted.revision();
        if (request.countOnly() || counted.count() == 0) {
            output.observer.onNext(
                    new BufferedRangeResponse(last, new EncodedKeyValues(output.chunks)));
        } else if (request.target() == SortTarget.KEY) {
            sendKeys(revision, more ? request.limit() : counted.count(), last);
        } else {
            sendSorted(revision, last);
        }
        output.observer.onCompleted();
    }

    private void sendKeys(long revision, long count, RangeResponse last) throws StatusException {
        KeyInterval rest = request.range();
        long remaining = count;
        long limit = FIRST_KEYS;
        while (remaining > 0) {
            long left = remaining;
            Range page = page(rest, Math.min(limit, left), revision, false);
            Sent sent =
                    send(
                            page,
                            (view, keys) -> {
                                readPage(view, page, keys);
                                return keys.count() == left;
                            },
                            last);
            remaining -= sent.keys;
            rest = new KeyInterval(sent.lastKey.successor(), rest.end());
            if (sent.bytes < output.messageBytes / 2) {
                limit *= 2;
            } else if (sent.bytes > output.messageBytes * 2L) {
                limit = Math.max(1, limit / 2);
            }
        }
    }

    /// Ends early at twice the target size, because values may be far larger than those before.
    private void readPage(ReadView view, Range page, EncodedKeyValues keys) {
        try {
            var _ =
                    view.page(
                            page,
                            (key, value, create, mod, version, lease) -> {
                                if (keys.bytes() > output.messageBytes * 2L) {
                                    throw new MessageFull();
                                }
                                keys.take(key, value, create, mod, version, lease);
                            });
        } catch (MessageFull full) {
            // The next message continues after the last key.
        }
    }

    /// As [#sendKeys], in the order of the sort target. Holds the keys of the whole range.
    private void sendSorted(long revision, RangeResponse last) throws StatusException {
        Range sorted =
                new Range(
                        request.range(),
                        request.limit(),
                        revision,
                        request.order(),
                        request.target(),
                        true,
                        false,
                        RevisionBounds.NONE);
        List<Bytes> order = new ArrayList<>();
        KeySink sink = output.metered.apply((key, _, _, _, _, _) -> order.add(key));
        var _ = keyValues.range(sorted, true, caller, view -> view.range(sorted, sink)).join();
        Iterator<Bytes> rest = order.iterator();
        while (rest.hasNext()) {
            var _ =
                    send(
                            page(request.range(), 0, revision, false),
                            (view, keys) -> readNext(rest, revision, view, keys),
                            last);
        }
    }

    /// Reads keys of `rest` until the message is full, and returns whether none is left.
    private boolean readNext(
            Iterator<Bytes> rest, long revision, ReadView view, EncodedKeyValues keys) {
        while (rest.hasNext() && keys.bytes() < output.messageBytes) {
            var _ = view.page(page(KeyInterval.single(rest.next()), 1, revision, false), keys);
        }
        return !rest.hasNext();
    }

    /// Sends one message when the client is ready.
    ///
    /// @param read adds the keys, and returns whether the message is the last one
    private Sent send(Range page, BiPredicate<ReadView, EncodedKeyValues> read, RangeResponse last)
            throws StatusException {
        Function<ReadView, Sent> sending =
                view -> {
                    var keys = new EncodedKeyValues(output.chunks);
                    RangeResponse rest =
                            read.test(view, keys) ? last : RangeResponse.getDefaultInstance();
                    var sent = new Sent(keys.count(), keys.bytes(), keys.lastKey());

                    if (!output.room.test(sent.bytes)) {
                        keys.release();
                        throw new StoreErrorException(StoreError.NO_ROOM_FOR_ANSWER);
                    }
                    output.observer.onNext(new BufferedRangeResponse(rest, keys));
                    return sent;
                };
        output.sender.awaitClient();
        return keyValues.range(page, true, caller, sending).join();
    }

    private record Sent(int keys, long bytes, Bytes lastKey) {}

    private static final class MessageFull extends RuntimeException {
        private static final long serialVersionUID = 1L;

        MessageFull() {
            super(null, null, false, false);
        }
    }

    private Range page(KeyInterval range, long limit, long revision, boolean countOnly) {
        return new Range(
                range,
                limit,
                revision,
                SortOrder.NONE,
                SortTarget.KEY,
                request.keysOnly(),
                countOnly,
                RevisionBounds.NONE);
    }
}
