package io.leme.store.auth;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/// Hashes passwords with bcrypt, in the same format as etcd. Slow on purpose: must not be called on
/// an event loop or while an entry is applied.
public final class Passwords {
    private static final String VERSION = "2a";
    private static final int SALT_BYTES = 16;

    /// The maximum length for bcrypt. Go's implementation refuses longer passwords, others truncate
    /// them.
    public static final int MAX_PASSWORD_BYTES = 72;

    /// A well-formed hash of no known password, for users whose password was removed.
    public static final String LOCKED_HASH = "$2a$04$" + ".".repeat(53);

    private final int cost;
    private final RandomGenerator random;

    /// @param cost each increment doubles the time; etcd's default is 10
    public Passwords(int cost, RandomGenerator random) {
        this.cost = cost;
        this.random = random;
    }

    public String hash(String password) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
        try {
            return OpenBSDBCrypt.generate(VERSION, bytes, salt, cost);
        } finally {
            Arrays.fill(bytes, (byte) 0);
        }
    }

    /// Whether the password matches; false also for a malformed hash.
    public static boolean matches(String hash, String password) {
        byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
        try {
            return hash.length() == LOCKED_HASH.length()
                    && bytes.length <= MAX_PASSWORD_BYTES
                    && OpenBSDBCrypt.checkPassword(hash, bytes);
        } catch (IllegalArgumentException noHash) {
            return false;
        } finally {
            Arrays.fill(bytes, (byte) 0);
        }
    }
}
