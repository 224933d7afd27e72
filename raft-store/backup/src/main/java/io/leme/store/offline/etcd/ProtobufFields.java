package io.leme.store.offline.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.leme.store.base.Bytes;
import java.util.List;

/// A protobuf message of etcd's files, read by the numbers of its fields. A missing field is zero
/// or empty.
record ProtobufFields(UnknownFieldSet fields) {
    static ProtobufFields of(Bytes message) throws InvalidProtocolBufferException {
        return new ProtobufFields(UnknownFieldSet.parseFrom(message.unsafeArray()));
    }

    long number(int field) {
        List<Long> all = fields.getField(field).getVarintList();
        return all.isEmpty() ? 0 : all.getLast();
    }

    Bytes bytes(int field) {
        List<ByteString> all = all(field);
        return all.isEmpty() ? Bytes.EMPTY : Bytes.wrap(all.getLast().toByteArray());
    }

    String string(int field) {
        return bytes(field).toUtf8();
    }

    List<String> strings(int field) {
        return all(field).stream().map(ByteString::toStringUtf8).toList();
    }

    /// The elements of a repeated field of bytes or messages.
    List<ByteString> all(int field) {
        return fields.getField(field).getLengthDelimitedList();
    }
}
