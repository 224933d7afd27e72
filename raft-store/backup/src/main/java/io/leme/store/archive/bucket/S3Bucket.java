package io.leme.store.archive.bucket;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Error;

/// The objects below a prefix in a bucket of S3, or of a server with its API.
final class S3Bucket implements Bucket {
    /// The most that S3 lists at once.
    private static final int PAGE_KEYS = 1000;

    private final S3Location location;
    private final S3Calls calls;
    private final S3Listing listing;

    S3Bucket(
            S3Location location,
            Map<String, String> environment,
            S3RetryPolicy policy,
            int pageKeys) {
        this.location = location;
        this.calls = new S3Calls(location, environment, policy);
        this.listing = new S3Listing(calls, location, pageKeys);
    }

    /// Returns the interface, so that a caller loads no class of S3 before it calls this.
    static Bucket open(String url, Map<String, String> environment, boolean failsFast) {
        S3RetryPolicy policy =
                failsFast ? S3RetryPolicy.DEFAULT.failingFast() : S3RetryPolicy.DEFAULT;
        return new S3Bucket(S3Location.parse(url, environment), environment, policy, PAGE_KEYS);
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
        return S3Download.open(calls, location, name);
    }

    @Override
    public void list(String folder, String after, Visitor visitor) throws IOException {
        listing.list(folder, after, visitor);
    }

    @Override
    public List<String> folders() throws IOException {
        return listing.folders();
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
}
