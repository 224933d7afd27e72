package io.leme.testbed.http;

import com.google.protobuf.WireFormat;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/// Finds the names and versions of objects in a protobuf response while it arrives. It copies
/// nothing else, and has no buffer, because tens of thousands of watches have one each.
public final class MessageScanner {
    private static final byte[] MAGIC = {'k', '8', 's', 0};
    private static final int MAX_DEPTH = 8;
    private static final int MAX_TEXT_BYTES = 4096;
    private static final int STATUS_MESSAGE = 3;

    private final Consumer<ObjectHead> found;
    private final Part[] parts = new Part[MAX_DEPTH];
    private final long[] ends = new long[MAX_DEPTH];
    private String text = "";
    private int depth;
    private long position;
    private State state = State.TAG;

    /// The integer that is being read, and the number of its bytes so far.
    private long number;

    private int numberBytes;
    private int field;

    private String eventType = "";
    private String name = "";
    private String uid = "";
    private String version = "";
    private String listVersion = "";
    private String continueToken = "";

    private enum State {
        FRAME_LENGTH,
        MAGIC,
        TAG,
        VARINT,
        LENGTH,
        TEXT,
        SKIP,
        MALFORMED
    }

    /// The messages and strings on the way to what is wanted.
    private enum Part {
        EVENTS,
        EVENT,
        EXTENSION,
        ENVELOPE,
        OBJECT,
        METADATA,
        LIST_ENVELOPE,
        LIST,
        LIST_METADATA,
        EVENT_TYPE,
        NAME,
        UID,
        VERSION,
        LIST_VERSION,
        CONTINUE,
        OTHER;

        Part field(int number) {
            return switch (this) {
                case EVENT -> number == 1 ? EVENT_TYPE : number == 2 ? EXTENSION : OTHER;
                case EXTENSION -> number == 1 ? ENVELOPE : OTHER;
                case ENVELOPE -> number == 2 ? OBJECT : OTHER;
                case OBJECT -> number == 1 ? METADATA : OTHER;
                case METADATA ->
                        number == 1 ? NAME : number == 5 ? UID : number == 6 ? VERSION : OTHER;
                case LIST_ENVELOPE -> number == 2 ? LIST : OTHER;
                case LIST -> number == 1 ? LIST_METADATA : number == 2 ? OBJECT : OTHER;
                case LIST_METADATA -> number == 2 ? LIST_VERSION : number == 3 ? CONTINUE : OTHER;
                case EVENTS, EVENT_TYPE, NAME, UID, VERSION, LIST_VERSION, CONTINUE, OTHER -> OTHER;
            };
        }

        State firstState() {
            return switch (this) {
                case EVENTS -> State.FRAME_LENGTH;
                case ENVELOPE, LIST_ENVELOPE -> State.MAGIC;
                case EVENT, EXTENSION, OBJECT, METADATA, LIST, LIST_METADATA -> State.TAG;
                case EVENT_TYPE, NAME, UID, VERSION, LIST_VERSION, CONTINUE -> State.TEXT;
                case OTHER -> State.SKIP;
            };
        }
    }

    private MessageScanner(Part root, Consumer<ObjectHead> found) {
        this.found = found;
        parts[0] = root;
        ends[0] = Long.MAX_VALUE;
        state = root.firstState();
    }

    public static MessageScanner ofObject(Consumer<ObjectHead> found) {
        return new MessageScanner(Part.ENVELOPE, found);
    }

    public static MessageScanner ofList(Consumer<ObjectHead> items) {
        return new MessageScanner(Part.LIST_ENVELOPE, items);
    }

    public static MessageScanner ofWatch(Consumer<ObjectHead> events) {
        return new MessageScanner(Part.EVENTS, events);
    }

    /// Reads the next bytes, and leaves the indexes of the buffer alone.
    public void read(ByteBuf piece) {
        int end = piece.writerIndex();
        for (int at = piece.readerIndex(); at < end && !isMalformed(); ) {
            boolean bulk = state == State.SKIP || state == State.TEXT;
            int count = bulk ? (int) Math.min(ends[depth] - position, end - at) : 1;
            position += count;
            if (state == State.TEXT) {
                String part = piece.toString(at, count, StandardCharsets.ISO_8859_1);
                text = text.isEmpty() ? part : text + part;
            } else {
                accept(piece.getByte(at));
            }
            at += count;
            while (position == ends[depth] && !isMalformed()) {
                leave();
            }
        }
    }

    public boolean isMalformed() {
        return state == State.MALFORMED;
    }

    /// Whether the bytes so far are a whole object or list.
    public boolean isComplete() {
        return depth == 0 && state == State.TAG && numberBytes == 0;
    }

    public String listVersion() {
        return listVersion;
    }

    /// Empty on the last page of a list.
    public String continueToken() {
        return continueToken;
    }

    private void accept(byte next) {
        switch (state) {
            case FRAME_LENGTH -> {
                number = number << Byte.SIZE | Byte.toUnsignedInt(next);
                if (++numberBytes == Integer.BYTES) {
                    enter(Part.EVENT, takeNumber());
                }
            }
            case MAGIC -> {
                if (next != MAGIC[numberBytes]) {
                    state = State.MALFORMED;
                } else if (++numberBytes == MAGIC.length) {
                    numberBytes = 0;
                    state = State.TAG;
                }
            }
            case TAG, VARINT, LENGTH -> {
                number |= (next & 0x7fL) << (7 * numberBytes++);
                if (next >= 0) {
                    acceptVarint(takeNumber());
                }
            }
            case TEXT, SKIP, MALFORMED -> {}
        }
    }

    private long takeNumber() {
        long whole = number;
        number = 0;
        numberBytes = 0;
        return whole;
    }

    private void acceptVarint(long value) {
        if (state == State.LENGTH) {
            boolean isMessage =
                    field == STATUS_MESSAGE
                            && parts[depth] == Part.OBJECT
                            && eventType.equals("ERROR");
            enter(isMessage ? Part.NAME : parts[depth].field(field), value);
        } else if (state == State.VARINT) {
            state = State.TAG;
        } else {
            field = WireFormat.getTagFieldNumber((int) value);
            state =
                    switch (WireFormat.getTagWireType((int) value)) {
                        case WireFormat.WIRETYPE_VARINT -> State.VARINT;
                        case WireFormat.WIRETYPE_LENGTH_DELIMITED -> State.LENGTH;
                        // The messages that are entered have no other fields.
                        default -> State.MALFORMED;
                    };
        }
    }

    private void enter(Part part, long length) {
        state = part.firstState();
        long longest = state == State.TEXT ? MAX_TEXT_BYTES : Integer.MAX_VALUE;
        if (length < 0 || length > Math.min(longest, ends[depth] - position)) {
            state = State.MALFORMED;
            return;
        }
        parts[++depth] = part;
        ends[depth] = position + length;
    }

    private void leave() {
        if (numberBytes > 0 || state == State.VARINT || state == State.LENGTH) {
            state = State.MALFORMED;
            return;
        }
        Part left = parts[depth--];
        state = parts[depth] == Part.EVENTS ? State.FRAME_LENGTH : State.TAG;
        switch (left) {
            case EVENT_TYPE -> eventType = takeText();
            case NAME -> name = takeText();
            case UID -> uid = takeText();
            case VERSION -> version = takeText();
            case LIST_VERSION -> listVersion = takeText();
            case CONTINUE -> continueToken = takeText();
            default -> {
                if (left == (parts[0] == Part.EVENTS ? Part.EVENT : Part.OBJECT)) {
                    var head = new ObjectHead(eventType, name, uid, version, "");
                    eventType = name = uid = version = "";
                    found.accept(head);
                }
            }
        }
    }

    private String takeText() {
        String whole = text;
        text = "";
        return whole;
    }
}
