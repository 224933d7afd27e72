package io.leme.machinery.codec;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.leme.machinery.codec.text.JsonCursor;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Collects protobuf fields. Unlike the library's streams, it needs the length of a message only
/// after its content, and takes fields in any order.
///
/// Threads: one.
public final class WireBuffer {
    private static final int MAX_VARINT_BYTES = 10;

    private byte[] bytes;
    private int size;

    /// Number and offset of each field of the open messages.
    private int[] numbers = new int[32];

    private int[] offsets = new int[32];
    private int fields;

    public WireBuffer(int expectedBytes) {
        bytes = new byte[expectedBytes];
    }

    public int size() {
        return size;
    }

    public byte[] toArray() {
        return Arrays.copyOf(bytes, size);
    }

    /// The bytes from an earlier [#size] on.
    public byte[] toArray(int start) {
        return Arrays.copyOfRange(bytes, start, size);
    }

    public void integer(int number, long value) {
        tag(number, WireFormat.WIRETYPE_VARINT);
        varint(value);
    }

    /// @param width 4 or 8 bytes
    public void fixed(int number, long bits, int width) {
        tag(
                number,
                width == Long.BYTES ? WireFormat.WIRETYPE_FIXED64 : WireFormat.WIRETYPE_FIXED32);
        reserve(width);
        for (int i = 0; i < width; i++) {
            bytes[size++] = (byte) (bits >>> (Byte.SIZE * i));
        }
    }

    public void string(int number, String value) {
        bytes(number, value.getBytes(StandardCharsets.UTF_8));
    }

    /// Writes the last string of the cursor.
    public void string(int number, JsonCursor cursor) {
        header(number, cursor.stringLength());
        reserve(cursor.stringLength());
        cursor.copyString(bytes, size);
        size += cursor.stringLength();
    }

    public void bytes(int number, byte[] value) {
        header(number, value.length);
        raw(value, 0, value.length);
    }

    /// Begins a field whose length is known.
    public void header(int number, long length) {
        tag(number, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        varint(length);
    }

    public void raw(byte[] source, int from, int to) {
        reserve(to - from);
        System.arraycopy(source, from, bytes, size, to - from);
        size += to - from;
    }

    /// Begins a field of unknown length, and returns the argument of [#close].
    public int open(int number) {
        header(number, 0);
        return size;
    }

    public void close(int start) {
        int length = size - start;
        int more = CodedOutputStream.computeUInt32SizeNoTag(length) - 1;
        if (more > 0) {
            reserve(more);
            System.arraycopy(bytes, start, bytes, start + more, length);
        }
        size = start - 1;
        varint(length);
        size += length;
    }

    /// The argument of [#sortFields] for a message that begins here.
    public int markedFields() {
        return fields;
    }

    /// Notes that the values of a field begin here.
    public void markField(int number) {
        if (fields + 1 == numbers.length) {
            numbers = Arrays.copyOf(numbers, 2 * fields);
            offsets = Arrays.copyOf(offsets, 2 * fields);
        }
        numbers[fields] = number;
        offsets[fields++] = size;
    }

    /// Whether a field of the message that begins with the mark `first` has been marked.
    public boolean hasField(int first, int number) {
        for (int i = first; i < fields; i++) {
            if (numbers[i] == number) {
                return true;
            }
        }
        return false;
    }

    /// Puts the fields of a message in the order of their numbers, so that equal objects have equal
    /// bytes, and forgets their marks.
    public void sortFields(int first) {
        for (int i = first + 1; i < fields; i++) {
            if (numbers[i] < numbers[i - 1]) {
                reorder(first);
                break;
            }
        }
        fields = first;
    }

    private void reorder(int first) {
        long[] order = new long[fields - first];
        for (int i = first; i < fields; i++) {
            order[i - first] = ((long) numbers[i] << Integer.SIZE) | i;
        }
        Arrays.sort(order);
        int end = size;
        offsets[fields] = end;
        for (long each : order) {
            raw(bytes, offsets[(int) each], offsets[(int) each + 1]);
        }
        System.arraycopy(bytes, end, bytes, offsets[first], size - end);
        size = end;
    }

    private void tag(int number, int wireType) {
        varint((number << 3) | wireType);
    }

    private void varint(long value) {
        reserve(MAX_VARINT_BYTES);
        long left = value;
        for (; (left & ~0x7fL) != 0; left >>>= 7) {
            bytes[size++] = (byte) (left | 0x80);
        }
        bytes[size++] = (byte) left;
    }

    private void reserve(int more) {
        if (more > bytes.length - size) {
            bytes = Arrays.copyOf(bytes, size + more + size / 2);
        }
    }
}
