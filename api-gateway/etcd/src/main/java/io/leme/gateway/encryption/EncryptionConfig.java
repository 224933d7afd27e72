package io.leme.gateway.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.common.digest.Digests;
import io.leme.gateway.encryption.kms.KmsEndpoint;
import io.leme.machinery.meta.GroupResource;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/// The content of a valid EncryptionConfiguration.
///
/// @param hash of the file, as `sha256:HEX`
public record EncryptionConfig(List<Rule> rules, String hash) {
    /// Stands for all groups, or all resources of a group.
    public static final String ANY = "*";

    public static final EncryptionConfig NONE = new EncryptionConfig(List.of(), "");

    /// The keys of applications, which are stored as they are, because the store compares them.
    public static final GroupResource KEYS = new GroupResource("kv.leme.io", "keys");

    /// What to do about a configuration that would have [#KEYS] encrypted.
    public static final String EXEMPT_KEYS =
            "the values of keys.kv.leme.io can't be encrypted; to accept that, begin the"
                    + " configuration with {resources: [keys.kv.leme.io], providers: [{identity:"
                    + " {}}]}";

    public EncryptionConfig {
        rules = List.copyOf(rules);
    }

    /// Whether a stored value is the work of any provider that encrypts.
    public static boolean isEncrypted(byte[] stored) {
        return ProviderChain.isEncrypted(stored);
    }

    /// A resource that is named by several rules has the providers of all, in their order.
    public record Rule(List<GroupResource> resources, List<Entry> providers) {
        public Rule {
            resources = List.copyOf(resources);
            providers = List.copyOf(providers);
        }
    }

    /// A provider. One with several keys has an entry for each.
    public sealed interface Entry {
        /// A digest that is equal for providers that read each other's values. It does not reveal a
        /// key.
        default String fingerprint() {
            return switch (this) {
                case Unencrypted _ -> "identity";
                case Key key ->
                        Digests.sha256Hex(
                                        Provider.prefixOf(key)
                                                + HexFormat.of().formatHex(key.secret))
                                .substring(0, 32);
                case Kms(KmsEndpoint endpoint) -> "kms:" + endpoint.name();
            };
        }

        /// No encryption.
        record Unencrypted() implements Entry {}

        @SuppressWarnings("ArrayRecordComponent") // Neither compared nor printed.
        record Key(KeyAlgorithm algorithm, String name, byte[] secret) implements Entry {
            /// Whether this key decrypts a stored value. Its name does not tell, because many are
            /// called `key1`.
            public boolean opens(String storageKey, byte[] stored) {
                byte[] prefix = Provider.prefixOf(this).getBytes(UTF_8);
                if (!ProviderChain.startsWith(stored, prefix)) {
                    return false;
                }
                try {
                    byte[] rest = Arrays.copyOfRange(stored, prefix.length, stored.length);
                    var _ = algorithm.cipher(secret, new SecureRandom()).decrypt(storageKey, rest);
                    return true;
                } catch (IOException _) {
                    return false;
                }
            }
        }

        record Kms(KmsEndpoint endpoint) implements Entry {}
    }
}
