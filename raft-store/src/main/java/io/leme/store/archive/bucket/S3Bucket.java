package io.leme.store.archive.bucket;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Error;
import software.amazon.awssdk.services.s3.model.S3Object;

/// The objects below a prefix in a bucket of S3, or of a server with its API.
final class S3Bucket implements Bucket {
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(2);

    /// The most that S3 lists at once.
    private static final int PAGE_KEYS = 1000;

    private final S3Location location;
    private final S3Calls calls;
    private final int pageKeys;

    S3Bucket(
            S3Location location,
            Map<String, String> environment,
            Duration callTimeout,
            int pageKeys) {
        this.pageKeys = pageKeys;
        this.location = location;
        this.calls = new S3Calls(location, environment, callTimeout);
    }

    /// Returns the interface, so that a caller loads no class of S3 before it calls this.
    static Bucket open(String url, Map<String, String> environment) {
        return new S3Bucket(
                S3Location.parse(url, environment), environment, CALL_TIMEOUT, PAGE_KEYS);
    }

    @Override
    public void put(String name, Content content) throws IOException {
        var upload = new S3Upload(calls, location, name);
        try {
            content.writeTo(upload);
            upload.complete();
        } catch (IOException | RuntimeException failure) {
            upload.abort(failure);
            throw failure;
        }
    }

    @Override
    public InputStream get(String name) throws IOException {
        return new Download(
                name,
                calls.call(
                        name,
                        s3 ->
                                s3.getObject(request ->
                                        request.bucket(location.bucket())
                                                .key(location.prefix() + name))));
    }

    @Override
    public void list(String folder, String after, Visitor visitor) throws IOException {
        ListObjectsV2Request.Builder request = listing(folder);
        if (after.compareTo(folder) > 0) {
            request.startAfter(location.prefix() + after);
        }
        ListObjectsV2Response page;
        do {
            page = nextPage(folder, request);
            for (S3Object object : page.contents()) {
                if (!visitor.visit(nameOf(object.key()))) {
                    return;
                }
            }
        } while (hasNext(page));
    }

    @Override
    public List<String> folders() throws IOException {
        ListObjectsV2Request.Builder request = listing("").delimiter("/");
        List<String> folders = new ArrayList<>();
        ListObjectsV2Response page;
        do {
            page = nextPage("", request);
            for (CommonPrefix folder : page.commonPrefixes()) {
                String name = nameOf(folder.prefix());
                folders.add(name.substring(0, name.length() - 1));
            }
        } while (hasNext(page));
        return folders.stream().sorted().toList();
    }

    private ListObjectsV2Request.Builder listing(String folder) {
        return ListObjectsV2Request.builder()
                .bucket(location.bucket())
                .prefix(location.prefix() + folder)
                .maxKeys(pageKeys);
    }

    /// Moves `request` on to the following page.
    private ListObjectsV2Response nextPage(String folder, ListObjectsV2Request.Builder request)
            throws IOException {
        ListObjectsV2Response page = calls.call(folder, s3 -> s3.listObjectsV2(request.build()));
        request.continuationToken(page.nextContinuationToken());
        return page;
    }

    private static boolean hasNext(ListObjectsV2Response page) {
        return Boolean.TRUE.equals(page.isTruncated());
    }

    private String nameOf(String key) {
        return key.substring(location.prefix().length());
    }

    @Override
    public void delete(List<String> names) throws IOException {
        if (names.isEmpty()) {
            return;
        }
        List<ObjectIdentifier> objects =
                names.stream()
                        .map(name ->
                                ObjectIdentifier.builder().key(location.prefix() + name).build())
                        .toList();
        List<S3Error> errors =
                calls.call(
                                names.getFirst(),
                                s3 ->
                                        s3.deleteObjects(request ->
                                                request.bucket(location.bucket())
                                                        .delete(all ->
                                                                all.objects(objects).quiet(true))))
                        .errors();
        for (S3Error error : errors) {
            if (!"NoSuchKey".equals(error.code())) {
                throw new IOException(
                        "cannot delete s3://%s/%s: %s"
                                .formatted(location.bucket(), error.key(), error.message()));
            }
        }
    }

    @Override
    public void close() {
        calls.close();
    }

    @Override
    public String toString() {
        return location.toString();
    }

    /// Fails if the connection ends early, which would otherwise look like a damaged object.
    private final class Download extends InputStream {
        private final String name;
        private final ResponseInputStream<GetObjectResponse> body;
        private long missingBytes;

        Download(String name, ResponseInputStream<GetObjectResponse> body) {
            this.name = name;
            this.body = body;
            this.missingBytes = Objects.requireNonNullElse(body.response().contentLength(), 0L);
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            try {
                int count = body.read(target, offset, length);
                if (count < 0 && missingBytes > 0) {
                    throw new EOFException("the connection ended before the object");
                }
                missingBytes -= Math.max(0, count);
                return count;
            } catch (IOException | SdkException failure) {
                throw calls.failure(name, failure);
            }
        }

        @Override
        public void close() throws IOException {
            if (missingBytes > 0) {
                body.abort();
            } else {
                body.close();
            }
        }
    }
}
