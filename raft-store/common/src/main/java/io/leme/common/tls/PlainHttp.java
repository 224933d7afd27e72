package io.leme.common.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.regex.Pattern;

/// The response of Go's servers to a plain HTTP request on a TLS port.
public final class PlainHttp {
    private static final String TEXT = "Client sent an HTTP request to an HTTPS server.\n";

    /// With a length, because the connection is reset if more of the request arrives.
    private static final String RESPONSE =
            "HTTP/1.0 400 Bad Request\r\nContent-Type: text/plain\r\nContent-Length: "
                    + TEXT.length()
                    + "\r\n\r\n"
                    + TEXT;

    /// No TLS record begins with a letter. `PRI` begins HTTP/2, whose clients could not read the
    /// response.
    private static final Pattern METHOD = Pattern.compile("(?!PRI)[A-Z]+");

    private static final int METHOD_BYTES = 3;

    private PlainHttp() {}

    /// The response to write before the handshake fails; empty unless the bytes begin an HTTP/1
    /// request.
    ///
    /// @param first what a TLS port has read first from a connection; it is not consumed
    public static Optional<byte[]> responseTo(ByteBuffer first) {
        ByteBuffer start = first.slice(first.position(), Math.min(first.remaining(), METHOD_BYTES));
        return METHOD.matcher(US_ASCII.decode(start)).matches()
                ? Optional.of(RESPONSE.getBytes(US_ASCII))
                : Optional.empty();
    }
}
