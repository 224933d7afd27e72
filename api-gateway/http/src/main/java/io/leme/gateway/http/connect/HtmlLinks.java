package io.leme.gateway.http.connect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.leme.machinery.memory.TimeSlice;
import io.leme.machinery.stream.ChunkInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/// Rewrites the links of a page as it streams by, and leaves all other bytes as they are. It holds
/// back only the start of a link, whereas an HTML parser would keep a page of any size in memory.
final class HtmlLinks {
    /// The attributes with URLs that kube-apiserver rewrites, as `ELEMENT ATTRIBUTE`.
    private static final Pattern LINK =
            Pattern.compile(
                    "(a|area|base|link) href"
                            + "|(audio|embed|i?frame|img|input|script|source|video) src"
                            + "|(blockquote|del|ins|q) cite|(i?frame|img) longdesc"
                            + "|(img|input|object) usemap|(button|input) formaction|form action"
                            + "|(applet|object) codebase|object (classid|data)|body background"
                            + "|command icon|head profile|html manifest|video poster");

    /// The elements whose content is not markup.
    private static final Pattern RAW_TEXT =
            Pattern.compile("iframe|noembed|noframes|noscript|script|style|textarea|title|xmp");

    private static final int MAX_NAME_LENGTH = 16;
    private static final int MAX_HELD_BYTES = 1024;
    private static final int CHUNK_BYTES = 16 * 1024;

    private enum State {
        TEXT,
        ELEMENT,
        BEFORE_ATTRIBUTE,
        ATTRIBUTE,
        BEFORE_VALUE,
        VALUE,
        SKIPPING
    }

    private final UnaryOperator<String> rewrite;
    private final ByteBuffer input = ByteBuffer.allocate(CHUNK_BYTES).flip();
    private final StringBuilder output = new StringBuilder();
    private final TimeSlice slice = new TimeSlice();
    private @Nullable InputStream decoded;
    private State state = State.TEXT;
    private String element = "";
    private String attribute = "";

    /// The quote that ends the current value, or a space if it has none.
    private char quote;

    /// Buffers the attribute value that is being read; null unless it is a URL to rewrite.
    private @Nullable StringBuilder link;

    /// The text that ends [State#SKIPPING], and how much of it was seen.
    private String terminator = "";

    private int matched;

    private HtmlLinks(UnaryOperator<String> rewrite) {
        this.rewrite = rewrite;
    }

    /// The result is never compressed. Any thread may close it, which closes `page`.
    ///
    /// @param rewrite gets a link, or the start of a long one
    static InputStream rewritten(InputStream page, boolean gzip, UnaryOperator<String> rewrite) {
        var links = new HtmlLinks(rewrite);
        return new ChunkInputStream() {
            @Override
            protected byte @Nullable [] nextChunk() throws IOException {
                return links.nextChunk(page, gzip);
            }

            @Override
            public void close() throws IOException {
                page.close();
            }
        };
    }

    private byte @Nullable [] nextChunk(InputStream page, boolean gzip) throws IOException {
        if (decoded == null) {
            decoded = gzip ? new GZIPInputStream(page) : page;
        }
        // Yields to other requests, because a compressed page rarely waits for the network.
        slice.check();
        output.setLength(0);
        if (!input.hasRemaining()) {
            int read = decoded.read(input.array());
            input.position(0).limit(Math.max(read, 0));
            if (read < 0) {
                releaseLink();
                return output.isEmpty() ? null : output.toString().getBytes(ISO_8859_1);
            }
        }
        while (input.hasRemaining() && output.length() < CHUNK_BYTES) {
            accept((char) Byte.toUnsignedInt(input.get()));
        }
        return output.toString().getBytes(ISO_8859_1);
    }

    private void accept(char next) {
        char folded = " \t\n\f\r".indexOf(next) < 0 ? Character.toLowerCase(next) : ' ';
        boolean opensValue = state == State.BEFORE_VALUE && (next == '"' || next == '\'');
        state =
                switch (state) {
                    case TEXT -> inText(folded);
                    case ELEMENT -> inElement(folded);
                    case BEFORE_ATTRIBUTE, ATTRIBUTE -> inTag(folded);
                    case BEFORE_VALUE -> beforeValue(folded, opensValue);
                    case VALUE -> inValue(folded);
                    case SKIPPING -> skipping(folded);
                };
        if (link == null || opensValue) {
            output.append(next);
        } else if (link.append(next).length() == MAX_HELD_BYTES) {
            releaseLink();
        }
    }

    private State inText(char next) {
        element = "";
        attribute = "";
        return next == '<' ? State.ELEMENT : State.TEXT;
    }

    private State inElement(char next) {
        if (element.isEmpty() && next != '!' && (next < 'a' || next > 'z')) {
            return inText(next);
        }
        if (next == ' ' || next == '/' || next == '>') {
            return inTag(next);
        }
        element = extended(element, next);
        return element.equals("!--") ? skipTo("-->") : State.ELEMENT;
    }

    private State inTag(char next) {
        return switch (next) {
            case '>' -> RAW_TEXT.matcher(element).matches() ? skipTo("</" + element) : State.TEXT;
            case ' ', '/' -> State.BEFORE_ATTRIBUTE;
            case '=' -> State.BEFORE_VALUE;
            default -> {
                attribute = extended(state == State.ATTRIBUTE ? attribute : "", next);
                yield State.ATTRIBUTE;
            }
        };
    }

    private State beforeValue(char next, boolean quoted) {
        if (next == ' ' || next == '>') {
            return next == ' ' ? State.BEFORE_VALUE : inTag(next);
        }
        quote = quoted ? next : ' ';
        link = LINK.matcher(element + " " + attribute).matches() ? new StringBuilder() : null;
        attribute = "";
        return State.VALUE;
    }

    private State inValue(char next) {
        if (next != quote && (quote != ' ' || next != '>')) {
            return State.VALUE;
        }
        releaseLink();
        return next == '>' ? inTag(next) : State.BEFORE_ATTRIBUTE;
    }

    private State skipTo(String text) {
        terminator = text;
        matched = 0;
        return State.SKIPPING;
    }

    private State skipping(char next) {
        if (next == terminator.charAt(matched)) {
            matched++;
        } else if (next != terminator.charAt(0)) {
            matched = 0;
        } else if (next != '-') {
            // Starts the match again, except for a further dash, because `--->` ends a comment.
            matched = 1;
        }
        return matched == terminator.length() ? State.TEXT : State.SKIPPING;
    }

    private void releaseLink() {
        if (link != null) {
            output.append(rewrite.apply(link.toString()));
            link = null;
        }
    }

    private static String extended(String name, char next) {
        return name.length() < MAX_NAME_LENGTH ? name + next : name;
    }
}
