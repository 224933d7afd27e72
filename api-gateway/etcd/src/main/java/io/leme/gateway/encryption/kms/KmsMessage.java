package io.leme.gateway.encryption.kms;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// A protobuf message of the KMS protocol, whose fields are read and written by their numbers.
record KmsMessage(UnknownFieldSet fields) {
    static final KmsMessage EMPTY = new KmsMessage(UnknownFieldSet.getDefaultInstance());

    private static final int ENTRY_KEY = 1;
    private static final int ENTRY_VALUE = 2;

    static KmsMessage parse(byte[] bytes) throws IOException {
        return new KmsMessage(UnknownFieldSet.parseFrom(bytes));
    }

    /// Empty if the field is absent.
    ByteString bytes(int number) {
        List<ByteString> values = fields.getField(number).getLengthDelimitedList();
        return values.isEmpty() ? ByteString.EMPTY : values.getLast();
    }

    String text(int number) {
        return bytes(number).toStringUtf8();
    }

    long integer(int number) {
        List<Long> values = fields.getField(number).getVarintList();
        return values.isEmpty() ? 0 : values.getLast();
    }

    /// A field of the type `map<string, bytes>`.
    SortedMap<String, ByteString> map(int number) throws IOException {
        SortedMap<String, ByteString> map = new TreeMap<>();
        for (ByteString each : fields.getField(number).getLengthDelimitedList()) {
            var entry = new KmsMessage(UnknownFieldSet.parseFrom(each));
            map.put(entry.text(ENTRY_KEY), entry.bytes(ENTRY_VALUE));
        }
        return map;
    }

    KmsMessage with(int number, ByteString value) {
        return new KmsMessage(fields.toBuilder().mergeLengthDelimitedField(number, value).build());
    }

    KmsMessage with(int number, String value) {
        return with(number, ByteString.copyFromUtf8(value));
    }

    KmsMessage with(int number, int value) {
        return new KmsMessage(fields.toBuilder().mergeVarintField(number, value).build());
    }

    KmsMessage with(int number, SortedMap<String, ByteString> map) {
        UnknownFieldSet.Builder more = fields.toBuilder();
        map.forEach((key, value) ->
                more.mergeLengthDelimitedField(
                        number,
                        EMPTY.with(ENTRY_KEY, key).with(ENTRY_VALUE, value).fields.toByteString()));
        return new KmsMessage(more.build());
    }

    byte[] toByteArray() {
        return fields.toByteArray();
    }

    /// Leaves out the fields, because one of them may be a secret seed.
    @Override
    public String toString() {
        return "a message of the KMS protocol";
    }
}
