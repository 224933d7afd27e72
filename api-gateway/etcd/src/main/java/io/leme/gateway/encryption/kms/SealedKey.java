package io.leme.gateway.encryption.kms;

import com.google.protobuf.ByteString;
import io.leme.common.protobuf.RawProtobuf;
import io.leme.machinery.meta.format.NameRules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.stream.Stream;

/// A seed or a key that the plugin has encrypted, with all that the plugin needs to decrypt it. In
/// a stored value these are the fields of the message `EncryptedObject` after its data.
///
/// @param keyId names the key of the key service
/// @param type [#SEED], or [#KEY] in values of Kubernetes before 1.29
record SealedKey(
        String keyId, ByteString ciphertext, SortedMap<String, ByteString> annotations, long type) {
    /// `AES_GCM_KEY`: all values have the same key.
    static final int KEY = 0;

    /// `HKDF_SHA256_XNONCE_AES_GCM_SEED`: each value derives its key.
    static final int SEED = 1;

    static final int DATA_FIELD = 1;

    private static final int KEY_ID_FIELD = 2;
    private static final int CIPHERTEXT_FIELD = 3;
    private static final int ANNOTATIONS_FIELD = 4;
    private static final int TYPE_FIELD = 5;

    private static final int MAX_FIELD_BYTES = 1024;
    private static final int MAX_ANNOTATION_BYTES = 32 * 1024;

    static SealedKey of(RawProtobuf object) throws IOException {
        return new SealedKey(
                object.text(KEY_ID_FIELD),
                object.bytes(CIPHERTEXT_FIELD),
                object.map(ANNOTATIONS_FIELD),
                object.integer(TYPE_FIELD));
    }

    /// The bytes that follow the data of a value.
    byte[] toFields() {
        return RawProtobuf.EMPTY
                .with(KEY_ID_FIELD, keyId)
                .with(CIPHERTEXT_FIELD, ciphertext)
                .with(ANNOTATIONS_FIELD, annotations)
                .with(TYPE_FIELD, type)
                .toByteArray();
    }

    int sizeBytes() {
        return keyId.length() + ciphertext.size() + annotationBytes();
    }

    /// @throws IOException if kube-apiserver would refuse a value with this key
    void requireValid() throws IOException {
        if (type != KEY && type != SEED) {
            throw new IOException("unknown encryptedDEKSourceType: " + type);
        }
        requireSize("encrypted DEK source", ciphertext.size());
        requireKeyId(keyId);
        if (!annotations.keySet().stream().allMatch(SealedKey::isDomain)) {
            throw new IOException("the key of an annotation is not a fully qualified domain name");
        }
        if (annotationBytes() > MAX_ANNOTATION_BYTES) {
            throw new IOException(
                    "total size of annotations is %d, which exceeds the max size of %d"
                            .formatted(annotationBytes(), MAX_ANNOTATION_BYTES));
        }
    }

    static void requireKeyId(String keyId) throws IOException {
        requireSize("keyID", keyId.getBytes(StandardCharsets.UTF_8).length);
    }

    private static void requireSize(String field, int bytes) throws IOException {
        if (bytes == 0) {
            throw new IOException(field + " is empty");
        }
        if (bytes > MAX_FIELD_BYTES) {
            throw new IOException(
                    "%s is %d bytes, which exceeds the max size of %d"
                            .formatted(field, bytes, MAX_FIELD_BYTES));
        }
    }

    private static boolean isDomain(String name) {
        String domain = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
        String[] labels = domain.split("\\.", -1);
        return labels.length > 1
                && NameRules.dnsSubdomain(domain).isEmpty()
                && Stream.of(labels).allMatch(label -> NameRules.dnsLabel(label).isEmpty());
    }

    private int annotationBytes() {
        return annotations.entrySet().stream()
                .mapToInt(each -> each.getKey().length() + each.getValue().size())
                .sum();
    }
}
