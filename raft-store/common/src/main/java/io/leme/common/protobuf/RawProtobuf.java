package io.leme.common.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// A protobuf message whose fields are read and written by their numbers.
public record RawProtobuf(UnknownFieldSet fields) {
    public static final RawProtobuf EMPTY = new RawProtobuf(UnknownFieldSet.getDefaultInstance());

    private static final int ENTRY_KEY = 1;
    private static final int ENTRY_VALUE = 2;

    public static RawProtobuf parse(byte[] bytes) throws IOException {
        return new RawProtobuf(UnknownFieldSet.parseFrom(bytes));
    }

    /// Empty if the field is absent.
    public ByteString bytes(int number) {
        List<ByteString> values = all(number);
        return values.isEmpty() ? ByteString.EMPTY : values.getLast();
    }

    /// The elements of a repeated field of bytes, texts or messages.
    public List<ByteString> all(int number) {
        return fields.getField(number).getLengthDelimitedList();
    }

    public String text(int number) {
        return bytes(number).toStringUtf8();
    }

    public long integer(int number) {
        List<Long> values = fields.getField(number).getVarintList();
        return values.isEmpty() ? 0 : values.getLast();
    }

    /// A field of the type `map<string, bytes>`.
    public SortedMap<String, ByteString> map(int number) throws IOException {
        SortedMap<String, ByteString> map = new TreeMap<>();
        for (ByteString each : all(number)) {
            var entry = parse(each.toByteArray());
            map.put(entry.text(ENTRY_KEY), entry.bytes(ENTRY_VALUE));
        }
        return map;
    }

    public RawProtobuf with(int number, ByteString value) {
        return new RawProtobuf(fields.toBuilder().mergeLengthDelimitedField(number, value).build());
    }

    public RawProtobuf with(int number, String value) {
        return with(number, ByteString.copyFromUtf8(value));
    }

    public RawProtobuf with(int number, long value) {
        var field = UnknownFieldSet.Field.newBuilder().addVarint(value).build();
        return new RawProtobuf(fields.toBuilder().mergeField(number, field).build());
    }

    public RawProtobuf with(int number, SortedMap<String, ByteString> map) {
        UnknownFieldSet.Builder more = fields.toBuilder();
        map.forEach((key, value) ->
                more.mergeLengthDelimitedField(
                        number,
                        EMPTY.with(ENTRY_KEY, key).with(ENTRY_VALUE, value).fields.toByteString()));
        return new RawProtobuf(more.build());
    }

    public byte[] toByteArray() {
        return fields.toByteArray();
    }

    /// Leaves out the fields, because one of them may be a secret seed.
    @Override
    public String toString() {
        return "a protobuf message";
    }
}
