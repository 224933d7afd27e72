package io.leme.store.archive.bucket;

import io.leme.common.digest.Digests;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;

/// Writes one object of unknown size, and holds one part of it in memory. An object of a single
/// part takes one request, and a larger one is a multipart upload. It appears only at [#complete].
/// All parts but the last have the same size, because Cloudflare R2 takes no others.
final class S3Upload extends OutputStream {
    /// The default size of a part, which allows objects of 78 GiB.
    static final int PART_BYTES = 8 << 20;

    private static final int MAX_PARTS = 10_000;

    private final S3Calls calls;
    private final String bucket;
    private final String key;
    private final String name;
    private final int partBytes;
    private final Part part = new Part();
    private final List<CompletedPart> uploaded = new ArrayList<>();
    private @Nullable String uploadId;

    S3Upload(S3Calls calls, S3Location location, String name) {
        this.calls = calls;
        this.bucket = location.bucket();
        this.key = location.prefix() + name;
        this.name = name;
        this.partBytes = location.partBytes();
    }

    @Override
    public void write(int octet) throws IOException {
        write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            int room = partBytes - part.size();
            if (room == 0) {
                uploadPart();
            }
            int count = Math.min(room, length - done);
            part.write(bytes, offset + done, count);
            done += count;
        }
    }

    void complete() throws IOException {
        if (uploadId == null) {
            var put = PutObjectRequest.builder().bucket(bucket).key(key).contentMD5(part.md5());
            calls.call(name, s3 -> s3.putObject(put.build(), part.body()));
            return;
        }
        uploadPart();
        calls.transfer(
                name,
                s3 ->
                        s3.completeMultipartUpload(request ->
                                request.bucket(bucket)
                                        .key(key)
                                        .uploadId(uploadId)
                                        .multipartUpload(all -> all.parts(uploaded))));
    }

    /// Frees the parts after `failure`, because S3 would keep them, unlisted.
    void abort(Exception failure) {
        if (uploadId == null) {
            return;
        }
        try {
            calls.call(
                    name,
                    s3 ->
                            s3.abortMultipartUpload(
                                    request -> request.bucket(bucket).key(key).uploadId(uploadId)));
        } catch (IOException alsoFailed) {
            failure.addSuppressed(alsoFailed);
        }
    }

    private void uploadPart() throws IOException {
        if (uploadId == null) {
            var create = CreateMultipartUploadRequest.builder().bucket(bucket).key(key).build();
            uploadId = calls.call(name, s3 -> s3.createMultipartUpload(create)).uploadId();
        }
        int number = uploaded.size() + 1;
        if (number > MAX_PARTS) {
            throw new IOException(
                    "%s needs more than %d parts: raise part-mib in the archive's URL"
                            .formatted(name, MAX_PARTS));
        }
        var request = UploadPartRequest.builder().bucket(bucket).key(key).uploadId(uploadId);
        request.partNumber(number).contentMD5(part.md5());
        String tag = calls.transfer(name, s3 -> s3.uploadPart(request.build(), part.body())).eTag();
        uploaded.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
        part.reset();
    }

    private static final class Part extends ByteArrayOutputStream {
        RequestBody body() {
            byte[] bytes = buf;
            int length = count;
            return RequestBody.fromContentProvider(
                    () -> new ByteArrayInputStream(bytes, 0, length),
                    length,
                    "application/octet-stream");
        }

        /// Lets the server refuse bytes that changed on their way. Object Lock requires it.
        String md5() {
            MessageDigest digest = Digests.md5();
            digest.update(buf, 0, count);
            return Base64.getEncoder().encodeToString(digest.digest());
        }
    }
}
