package io.leme.simulation.backend;

import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.SimulationKeys;
import io.leme.machinery.pki.PemFiles;
import io.leme.simulation.config.SimulationSettings;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// The proof that an administrator has set the annotation `local-ports` of an object: an HMAC of
/// the value with the kind, the namespace and the name.
///
/// Threads: any.
public final class LocalPortSeal {
    public static final String ANNOTATION = SimulationKeys.PREFIX + "local-ports-seal";

    private static final String ALGORITHM = "HmacSHA256";

    private final Supplier<Optional<byte[]>> secret;
    private volatile @Nullable SecretKeySpec key;

    /// @param secret asked when it is first needed; without one nothing is sealed
    public LocalPortSeal(Supplier<Optional<byte[]>> secret) {
        this.secret = secret;
    }

    /// With the key of the cluster's signer, which outlasts a restart, and whose holder can make
    /// administrators anyway.
    public static LocalPortSeal of(SimulationSettings settings) {
        return new LocalPortSeal(() ->
                settings.signer().map(files -> PemFiles.privateKey(files.key()).getEncoded()));
    }

    /// Empty if there is no key.
    public Optional<String> of(String kind, NamespacedName name, String value) {
        String text = String.join("\n", ANNOTATION, kind, name.namespace(), name.name(), value);
        return key().map(found -> mac(found, text));
    }

    /// Whether an object, or a copy of its annotations, has the seal for this kind and name.
    public boolean isOn(ObjectMeta annotated, String kind, NamespacedName name) {
        String given = annotated.annotation(ANNOTATION);
        return !given.isEmpty()
                && of(kind, name, annotated.annotation(LocalPortList.ANNOTATION))
                        .filter(right -> MessageDigest.isEqual(bytes(right), bytes(given)))
                        .isPresent();
    }

    private Optional<SecretKeySpec> key() {
        if (key == null) {
            secret.get().ifPresent(bytes -> key = new SecretKeySpec(bytes, ALGORITHM));
        }
        return Optional.ofNullable(key);
    }

    private static String mac(SecretKeySpec key, String text) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return Base64.getUrlEncoder().withoutPadding().encodeToString(mac.doFinal(bytes(text)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the platform lacks " + ALGORITHM, e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
