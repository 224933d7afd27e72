package io.leme.testbed.body;

import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.UUID;

/// Names and values as in the configuration of applications: words, addresses, numbers and keys.
/// The same seed gives the same texts.
final class RandomText {
    /// The characters of the names that Kubernetes generates.
    static final String NAME_CHARACTERS = "bcdfghjklmnpqrstvwxz2456789";

    private static final List<String> WORDS =
            List.of(
                    ("account audit auth batch billing broker cache cart catalog client cluster"
                                    + " export feature gateway image index ingest ledger mail"
                                    + " media metrics order payment policy pool profile queue"
                                    + " report retry review search session shard stock stream"
                                    + " tenant trace upload vault worker")
                            .split(" "));

    private final SplittableRandom random;

    RandomText(long seed) {
        this.random = new SplittableRandom(seed);
    }

    String word() {
        return WORDS.get(random.nextInt(WORDS.size()));
    }

    String hex(int length) {
        return of("0123456789abcdef", length);
    }

    String generatedName(int length) {
        return of(NAME_CHARACTERS, length);
    }

    String uid() {
        return new UUID(random.nextLong(), random.nextLong()).toString();
    }

    String version() {
        return random.nextInt(1, 9) + "." + random.nextInt(30) + "." + random.nextInt(10);
    }

    /// The name of an environment variable.
    ///
    /// @param number makes it unique
    String variable(int number) {
        return (word() + "_" + word() + "_" + number).toUpperCase(Locale.ROOT);
    }

    /// A value that needs no escapes in JSON.
    String value() {
        return switch (random.nextInt(6)) {
            case 0 -> hex(40);
            case 1 -> uid();
            case 2 -> Integer.toString(random.nextInt(100_000));
            case 3 -> "/var/lib/" + word() + "/" + word() + "-" + generatedName(8);
            case 4 -> word() + "=" + version() + "," + word() + "=" + hex(12);
            default ->
                    "https://"
                            + word()
                            + "."
                            + word()
                            + ".svc:"
                            + random.nextInt(1024, 10_000)
                            + "/"
                            + word();
        };
    }

    private String of(String characters, int length) {
        var text = new StringBuilder(length);
        for (int i = 0; i < length; i++) {
            text.append(characters.charAt(random.nextInt(characters.length())));
        }
        return text.toString();
    }
}
