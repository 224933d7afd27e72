package io.leme.gateway.controller.apiserver;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.ObjectMeta;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Identifies the keys that all gateways of a store have to share. Each notes its own in its
/// identity lease.
///
/// @param tokenKeys ids of the public keys that verify service account tokens
/// @param encryption hash of the encryption configuration; empty if there is none
public record KeyFingerprints(List<String> tokenKeys, String encryption) {
    private static final String TOKEN_KEYS = "leme.io/token-keys";
    private static final String ENCRYPTION = "leme.io/encryption-config";

    public KeyFingerprints {
        tokenKeys = List.copyOf(tokenKeys);
    }

    void writeTo(ObjectNode lease) {
        lease.withObject("/metadata/annotations")
                .put(TOKEN_KEYS, String.join(",", tokenKeys))
                .put(ENCRYPTION, encryption);
    }

    /// What the holder of a lease has instead; nothing if it does not tell. Token keys need only
    /// overlap, as they do during a rotation.
    List<String> differences(ObjectMeta lease) {
        String theirKeys = lease.annotation(TOKEN_KEYS);
        if (theirKeys.isEmpty()) {
            return List.of();
        }
        List<String> found = new ArrayList<>();
        if (Collections.disjoint(tokenKeys, List.of(theirKeys.split(",", -1)))) {
            found.add(
                    "other service account keys, so each refuses the other's tokens:"
                            + " give both the same pki/ or --service-account-key-file");
        }
        if (!lease.annotation(ENCRYPTION).equals(encryption)) {
            found.add(
                    "other encryption settings, so one may not read what the other stores:"
                            + " give both the same --encryption-provider-config");
        }
        return found;
    }
}
