package io.leme.store.archive.bucket;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// Reads one object. When its connection ends early or falls silent, it asks for the rest, for as
/// long as that brings more bytes. It never joins the bytes of two versions of the object.
final class S3Download extends InputStream {
    /// An object up to this size is read at once, so that it can be read anew if it is replaced
    /// meanwhile, as heads are.
    private static final int SMALL_BYTES = 256 << 10;

    private static final int MAX_RESTARTS = 10;
    private static final int RANGE_NOT_SATISFIABLE = 416;
    private static final Pattern RANGE = Pattern.compile("bytes (\\d{1,18})-.*");

    private final S3Calls calls;
    private final S3Location location;
    private final String name;
    private final GetObjectResponse first;
    private InputStream body;
    private long position;

    /// Once set, every read fails with it, instead of waiting for the server again.
    private @Nullable IOException failure;

    private S3Download(S3Calls calls, S3Location location, String name) throws IOException {
        this.calls = calls;
        this.location = location;
        this.name = name;
        var answer = calls.call(name, s3 -> s3.getObject(request().build()));
        this.first = answer.response();
        this.body = answer;
    }

    static InputStream open(S3Calls calls, S3Location location, String name) throws IOException {
        for (int restarts = 0; ; restarts++) {
            var download = new S3Download(calls, location, name);
            Long size = download.first.contentLength();
            if (size == null || size > SMALL_BYTES) {
                return download;
            }
            try (download) {
                return new ByteArrayInputStream(download.readAllBytes());
            } catch (ObjectReplacedException replaced) {
                if (restarts == MAX_RESTARTS) {
                    throw replaced;
                }
            }
        }
    }

    private GetObjectRequest.Builder request() {
        return GetObjectRequest.builder().bucket(location.bucket()).key(location.prefix() + name);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        while (failure == null) {
            try {
                int count = body.read(target, offset, length);
                if (count >= 0
                        || position >= Objects.requireNonNullElse(first.contentLength(), 0L)) {
                    position += Math.max(0, count);
                    return count;
                }
                resume();
            } catch (IOException | SdkException cut) {
                resume();
            }
        }
        throw failure;
    }

    private void resume() {
        discard(body);
        try {
            body =
                    calls.transfer(name, this::rest)
                            .orElseThrow(() -> new ObjectReplacedException(location + name));
        } catch (IOException lasting) {
            failure = lasting;
        }
    }

    /// Empty if the object has been replaced.
    private Optional<InputStream> rest(S3Client s3) throws IOException {
        InputStream unused = InputStream.nullInputStream();
        try {
            var answer = s3.getObject(request().range("bytes=" + position + "-").build());
            unused = answer;
            if (!Objects.equals(answer.response().eTag(), first.eTag())) {
                return Optional.empty();
            }
            InputStream rest = fromPosition(answer, answer.response().contentRange());
            unused = InputStream.nullInputStream();
            return Optional.of(rest);
        } catch (S3Exception refused) {
            if (refused.statusCode() == RANGE_NOT_SATISFIABLE) {
                return Optional.empty();
            }
            throw refused;
        } finally {
            discard(unused);
        }
    }

    /// Waits for the first new byte, so that an answer without one is a failed attempt.
    ///
    /// @param range null if the server ignores ranges, and sends the whole object
    private InputStream fromPosition(InputStream answer, @Nullable String range)
            throws IOException {
        Matcher start = RANGE.matcher(Objects.requireNonNullElse(range, "bytes 0-"));
        if (!start.matches() || Long.parseLong(start.group(1)) > position) {
            throw new IOException("asked for byte %d, but got %s".formatted(position, range));
        }
        answer.skipNBytes(position - Long.parseLong(start.group(1)));
        int next = answer.read();
        if (next < 0) {
            throw new EOFException("the connection ended before the object");
        }
        var rest = new PushbackInputStream(answer);
        rest.unread(next);
        return rest;
    }

    private static void discard(InputStream answer) {
        try {
            answer.close();
        } catch (IOException | SdkException ignored) {
            // The connection is no longer needed.
        }
    }

    @Override
    public void close() {
        failure = new IOException(location + name + " is closed");
        discard(body);
    }

    private static final class ObjectReplacedException extends IOException {
        ObjectReplacedException(String url) {
            super(url + " was replaced while it was read");
        }
    }
}
