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
import java.util.function.UnaryOperator;

/// Sends a range as a stream of messages, all of one revision. Each has some of the keys; the last
/// one also has header, count and `more`, so that the merged messages equal the response of a
/// Range. The first message has ten keys; the number is doubled or halved to keep messages near the
/// size of the largest request.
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
    record Output(
            BlockingSender<BufferedRangeResponse> sender,
            StreamObserver<BufferedRangeResponse> observer,
            ResponseHeaderFactory headers,
            ChunkPool chunks,
            int messageBytes,
            UnaryOperator<KeySink> metered) {}

    @Override
    public void send() throws StatusException {
        Range all = page(request.range(), 0, request.revision(), true);
        Result.Ranged counted = keyValues.range(all, serializable, caller).join();
        RangeResponse.Builder last =
                RangeResponse.newBuilder()
                        .setHeader(output.headers.at(counted.revision()))
                        .setCount(counted.count());
        EncodedKeyValues keys = new EncodedKeyValues(output.chunks);
        if (!request.countOnly()) {
            long revision = request.revision() > 0 ? request.revision() : counted.revision();
            keys =
                    request.target() == SortTarget.KEY
                            ? sendKeys(revision, counted.count())
                            : sendSorted(revision);
            last.setMore(request.limit() > 0 && counted.count() > request.limit());
        }
        output.sender.send(new BufferedRangeResponse(last.build(), keys));
        output.observer.onCompleted();
    }

    /// Sends all messages but the last one, and returns the keys of that.
    private EncodedKeyValues sendKeys(long revision, long count) throws StatusException {
        KeyInterval rest = request.range();
        long remaining = request.limit() > 0 ? Math.min(request.limit(), count) : count;
        int limit = FIRST_KEYS;
        while (remaining > limit) {
            EncodedKeyValues keys = read(page(rest, limit, revision, false));
            remaining -= keys.count();
            rest = new KeyInterval(keys.lastKey().successor(), rest.end());
            long bytes = keys.bytes();
            output.sender.send(new BufferedRangeResponse(RangeResponse.getDefaultInstance(), keys));
            if (bytes < output.messageBytes / 2) {
                limit *= 2;
            } else if (bytes > output.messageBytes * 2L && limit > 1) {
                limit /= 2;
            }
        }
        return remaining > 0
                ? read(page(rest, remaining, revision, false))
                : new EncodedKeyValues(output.chunks);
    }

    /// As [#sendKeys], in the order of the sort target. Holds the keys of the whole range, and the
    /// values of one message.
    private EncodedKeyValues sendSorted(long revision) throws StatusException {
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
        EncodedKeyValues keys = readNext(rest, revision);
        while (rest.hasNext()) {
            output.sender.send(new BufferedRangeResponse(RangeResponse.getDefaultInstance(), keys));
            keys = readNext(rest, revision);
        }
        return keys;
    }

    /// Reads as many of `rest` as make a message.
    private EncodedKeyValues readNext(Iterator<Bytes> rest, long revision) {
        Range all = page(request.range(), 0, revision, false);
        return keyValues.range(all, true, caller, view -> readNext(rest, revision, view)).join();
    }

    private EncodedKeyValues readNext(Iterator<Bytes> rest, long revision, ReadView view) {
        EncodedKeyValues keys = new EncodedKeyValues(output.chunks);
        while (rest.hasNext() && keys.bytes() < output.messageBytes) {
            var _ = view.page(page(KeyInterval.single(rest.next()), 1, revision, false), keys);
        }
        return keys;
    }

    private EncodedKeyValues read(Range page) {
        EncodedKeyValues keys = new EncodedKeyValues(output.chunks);
        var _ = keyValues.range(page, true, caller, view -> view.page(page, keys)).join();
        return keys;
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
