package io.leme.store.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import java.util.List;

/// The origin of a command: the store's user, and the end user as the caller reports it. Each text
/// may be empty. Nothing in it decides about access.
///
/// It is kept in its encoding, because members copy it from the log to their rows without looking
/// at it. The encoding is frozen: the six texts in the order of [#of], each with its length, or no
/// bytes if all are empty.
public record CommandAuthor(Bytes encoded) {
    public static final CommandAuthor NONE = new CommandAuthor(Bytes.EMPTY);

    /// No author from [#of] has a longer encoding.
    public static final int MAX_BYTES = 1024;

    private static final int MAX_USER_BYTES = 256;
    private static final int MAX_CLIENT_BYTES = 128;
    private static final int MAX_VERB_BYTES = 32;
    private static final int MAX_AUDIT_ID_BYTES = 64;

    /// The store user of [#late]. Frozen.
    private static final String LATE = "(copied late)";

    /// The order of the texts in the encoding.
    private static final int STORE_USER = 0;

    private static final int USER = 1;
    private static final int CLIENT = 2;
    private static final int VERB = 3;
    private static final int AUDIT_ID = 4;
    private static final int IMPERSONATOR = 5;
    private static final int TEXTS = 6;

    /// @throws MalformedBytesException when the bytes are not an author
    public CommandAuthor {
        if (encoded.length() > 0) {
            skip(encoded, TEXTS).end();
        }
    }

    /// Cuts each text that is too long, between two characters.
    public static CommandAuthor of(
            String storeUser,
            String user,
            String client,
            String verb,
            String auditId,
            String impersonator) {
        int characters =
                storeUser.length()
                        + user.length()
                        + client.length()
                        + verb.length()
                        + auditId.length()
                        + impersonator.length();
        if (characters == 0) {
            return NONE;
        }
        var output = new ArrayOutput(Math.min(MAX_BYTES, characters + TEXTS));
        write(output, storeUser, MAX_USER_BYTES);
        write(output, user, MAX_USER_BYTES);
        write(output, client, MAX_CLIENT_BYTES);
        write(output, verb, MAX_VERB_BYTES);
        write(output, auditId, MAX_AUDIT_ID_BYTES);
        write(output, impersonator, MAX_USER_BYTES);
        return new CommandAuthor(output.toBytes());
    }

    /// For a caller that has said nothing about itself.
    public static CommandAuthor ofStoreUser(String storeUser) {
        return of(storeUser, "", "", "", "", "");
    }

    /// Marks revisions that a standby has received up to `delayMillis` after they were written.
    public static CommandAuthor late(long delayMillis) {
        return of(LATE, "", "", "", Long.toString(delayMillis), "");
    }

    /// The argument of [#late]; 0 for any other author.
    public long delayMillis() {
        try {
            return storeUser().equals(LATE) ? Long.parseLong(auditId()) : 0;
        } catch (NumberFormatException ofClient) {
            return 0;
        }
    }

    private static void write(ArrayOutput output, String text, int maxBytes) {
        byte[] bytes = text.getBytes(UTF_8);
        int length = Math.min(bytes.length, maxBytes);
        while (length < bytes.length && isContinuation(bytes[length])) {
            length--;
        }
        output.varint(length);
        output.raw(bytes, 0, length);
    }

    private static boolean isContinuation(byte utf8) {
        return (utf8 & 0xc0) == 0x80;
    }

    /// The same author with another [#storeUser].
    public CommandAuthor withStoreUser(String storeUser) {
        return of(storeUser, user(), client(), verb(), auditId(), impersonator());
    }

    public boolean isNone() {
        return encoded.length() == 0;
    }

    /// The user whom the store has authenticated, or else the common name of the client's
    /// certificate. The only text that a caller cannot choose.
    public String storeUser() {
        return text(STORE_USER);
    }

    public String user() {
        return text(USER);
    }

    /// The program that the user has used.
    public String client() {
        return text(CLIENT);
    }

    public String verb() {
        return text(VERB);
    }

    public String auditId() {
        return text(AUDIT_ID);
    }

    /// The user who has acted as [#user].
    public String impersonator() {
        return text(IMPERSONATOR);
    }

    private String text(int index) {
        return isNone() ? "" : skip(encoded, index).sized().toUtf8();
    }

    private static ByteInput skip(Bytes encoded, int texts) {
        var input = new ByteInput(encoded);
        for (int i = 0; i < texts; i++) {
            input.skip(input.count());
        }
        return input;
    }

    @Override
    public String toString() {
        return "Author" + List.of(storeUser(), user(), client(), verb(), auditId(), impersonator());
    }
}
