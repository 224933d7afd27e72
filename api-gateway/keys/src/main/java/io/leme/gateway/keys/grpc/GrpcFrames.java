package io.leme.gateway.keys.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.GeneratedMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.gateway.http.BodyStream;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Request;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.machinery.memory.RequestMemory;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/// gRPC's messages in an HTTP body: each has a flag of compression and its length before it.
final class GrpcFrames {
    static final int PREFIX_BYTES = 5;

    /// The limit of a request with values is that of the HTTP layer, and then that of the store.
    static final int LARGE = Integer.MAX_VALUE;

    /// The limit of the other requests in bytes, because parsing can multiply their size.
    static final int SMALL = 64 * 1024;

    /// The comparisons and operations of a transaction, at any depth.
    private static final int MAX_TXN_PARTS = 4096;

    /// The message, its translation, and that on its way to the store.
    private static final int COPIES = 3;

    private GrpcFrames() {}

    static byte[] framed(MessageLite message) {
        return framed(message, 0);
    }

    /// Frames the start of a message, whose further fields are encoded already.
    static byte[] framed(MessageLite message, int followingBytes) {
        int size = message.getSerializedSize();
        byte[] frame = new byte[PREFIX_BYTES + size];
        ByteBuffer.wrap(frame).putInt(1, size + followingBytes);
        try {
            message.writeTo(CodedOutputStream.newInstance(frame, PREFIX_BYTES, size));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return frame;
    }

    static Message framed(byte[] encoded) {
        return Message.of(
                ByteBuffer.allocate(PREFIX_BYTES).putInt(1, encoded.length).array(), encoded);
    }

    /// The only message of a request.
    static <T extends GeneratedMessage> T single(Request request, Parser<T> parser, int maxBytes) {
        byte[] body =
                request.body() instanceof BodyStream stream
                        ? stream.get(maxBytes)
                        : request.body().get();
        if (body.length < PREFIX_BYTES || length(body, 0, maxBytes) != body.length - PREFIX_BYTES) {
            throw KeyErrors.rejected(
                    ErrorCode.INTERNAL, "grpc: the request must have one whole message");
        }
        RequestMemory.charge(cost(body, parser));
        return parse(parser, body);
    }

    /// The memory that a whole message with its prefix takes when it is parsed.
    static long cost(byte[] body, Parser<?> parser) {
        return (long) COPIES * body.length
                + (parser.equals(TxnRequest.parser()) ? txnParts(body) * 512L : 0);
    }

    /// The length of the message whose prefix is at an offset.
    static int length(byte[] bytes, int offset, int maxBytes) {
        if (bytes[offset] != 0) {
            throw KeyErrors.rejected(
                    ErrorCode.UNIMPLEMENTED, "grpc: compressed messages are not supported");
        }
        int length = ByteBuffer.wrap(bytes).getInt(offset + 1);
        if (length < 0 || length > maxBytes) {
            throw KeyErrors.of(ErrorReason.REQUEST_TOO_LARGE);
        }
        return length;
    }

    /// @param whole one message with its prefix
    static <T extends GeneratedMessage> T parse(Parser<T> parser, byte[] whole) {
        return parse(parser, whole, PREFIX_BYTES, whole.length - PREFIX_BYTES);
    }

    /// Drops unknown fields, because one of a later etcd might name a key. The message shares the
    /// bytes.
    static <T extends GeneratedMessage> T parse(
            Parser<T> parser, byte[] bytes, int offset, int length) {
        CodedInputStream input =
                UnsafeByteOperations.unsafeWrap(bytes, offset, length).newCodedInput();
        input.enableAliasing(true);
        try {
            T message = DiscardUnknownFieldsParser.wrap(parser).parseFrom(input);
            input.checkLastTagWas(0);
            return message;
        } catch (InvalidProtocolBufferException _) {
            throw malformed();
        }
    }

    /// Counts before the parser builds them, because two bytes can become a large object.
    private static int txnParts(byte[] body) {
        try {
            return countParts(
                    CodedInputStream.newInstance(body, PREFIX_BYTES, body.length - PREFIX_BYTES),
                    true,
                    0,
                    0);
        } catch (IOException _) {
            throw malformed();
        }
    }

    /// @param inTxn whether the input is at the fields of a transaction, not at those of an
    ///   operation
    private static int countParts(CodedInputStream input, boolean inTxn, int before, int depth)
            throws IOException {
        int count = before;
        for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
            int field = WireFormat.getTagFieldNumber(tag);
            if ((inTxn && ++count > MAX_TXN_PARTS) || depth > 100) {
                throw KeyErrors.of(ErrorReason.TOO_MANY_OPERATIONS);
            }
            boolean nested =
                    inTxn
                            ? field == TxnRequest.SUCCESS_FIELD_NUMBER
                                    || field == TxnRequest.FAILURE_FIELD_NUMBER
                            : field == RequestOp.REQUEST_TXN_FIELD_NUMBER;
            if (nested && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                int outer = input.pushLimit(input.readRawVarint32());
                count = countParts(input, !inTxn, count, depth + 1);
                input.popLimit(outer);
            } else {
                boolean _ = input.skipField(tag);
            }
        }
        return count;
    }

    private static StoreException malformed() {
        return KeyErrors.rejected(ErrorCode.INTERNAL, "grpc: error unmarshalling request");
    }
}
