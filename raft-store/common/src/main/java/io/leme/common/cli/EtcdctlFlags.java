package io.leme.common.cli;

import java.io.Console;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/// etcdctl's flags that select a store and the credentials for it.
///
/// @param values finds the value of a flag, unless it is absent or empty
public record EtcdctlFlags(Function<String, Optional<String>> values) {
    /// Where `leme store` listens by default, and etcdctl looks.
    public static final String DEFAULT_ENDPOINT = "127.0.0.1:2379";

    /// A user of the store.
    public record StoreAccount(String user, String password) {
        @Override
        public String toString() {
            return user;
        }
    }

    /// Each flag overrides its variable `ETCDCTL_NAME`.
    public static EtcdctlFlags of(CommandLine line, Map<String, String> environment) {
        return new EtcdctlFlags(flag -> line.orVariable(flag, "ETCDCTL_", environment));
    }

    public Optional<String> value(String flag) {
        return values.apply(flag);
    }

    /// Combines the names in `--cert` and `--key`.
    public <T> Optional<T> identity(BiFunction<String, String, T> files) {
        if (value("--cert").isPresent() != value("--key").isPresent()) {
            throw new UsageException("--cert and --key need each other");
        }
        return value("--cert").map(chain -> files.apply(chain, value("--key").orElseThrow()));
    }

    /// With a `given` password, a colon belongs to the name, as in etcdctl.
    ///
    /// @param ask is asked for the password of a user who has none
    public Optional<StoreAccount> account(Optional<String> given, Supplier<Optional<String>> ask) {
        return value("--user").map(name -> account(name, given, ask));
    }

    private static StoreAccount account(
            String name, Optional<String> given, Supplier<Optional<String>> ask) {
        int colon = name.indexOf(':');
        if (given.isEmpty() && colon >= 0) {
            return new StoreAccount(name.substring(0, colon), name.substring(colon + 1));
        }
        String missing = "--user has no password; give it with --password or ETCDCTL_PASSWORD";
        return new StoreAccount(name, given.or(ask).orElseThrow(() -> new UsageException(missing)));
    }

    /// Asks for a password without showing it.
    public static Optional<String> askOn(Console console) {
        return Optional.ofNullable(console.readPassword("Password: ")).map(String::new);
    }
}
