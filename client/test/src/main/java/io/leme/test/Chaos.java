package io.leme.test;

import io.leme.test.fault.Fault;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// Chooses the chaos seeds of a test, and reports the injected faults when it fails.
final class Chaos {
    /// Takes the place of the seeds in the code.
    static final String PROPERTY = "leme.chaos";

    private Chaos() {}

    /// The seed of each run; an empty one for a run without chaos.
    ///
    /// @param override the value of [#PROPERTY]
    static List<OptionalLong> seeds(long first, int count, @Nullable String override) {
        if (count < 1) {
            throw new IllegalArgumentException("the number of seeds is less than 1: " + count);
        }
        if (override == null || override.isEmpty()) {
            return LongStream.range(0, count).mapToObj(i -> OptionalLong.of(first + i)).toList();
        }
        try {
            return List.of(
                    override.equals("off")
                            ? OptionalLong.empty()
                            : OptionalLong.of(Long.parseLong(override)));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    PROPERTY + " is neither a number nor off: " + override, e);
        }
    }

    /// See [Leme#underChaos].
    static void run(KubernetesServer server, int seeds, Faults.Scenario scenario) {
        for (OptionalLong seed : seeds(1, seeds, System.getProperty(PROPERTY))) {
            String namespace = server.createNamespace();
            try (Faults faults = start(server, namespace, seed)) {
                run(scenario, faults, seed);
            } finally {
                server.deleteNamespace(namespace);
            }
        }
    }

    /// A new user, which meets the chaos of the seed if there is one.
    static Faults start(KubernetesServer server, String namespace, OptionalLong seed) {
        Faults faults = new Faults(server, namespace);
        seed.ifPresent(value -> faults.inject(Fault.chaos(value)));
        return faults;
    }

    static String report(Faults faults, OptionalLong seed) {
        if (seed.isEmpty()) {
            return "Injected faults:%n%s".formatted(faults.report());
        }
        long value = seed.getAsLong();
        return "Chaos with seed %s, which -D%s=%s repeats. Injected faults:%n%s"
                .formatted(value, PROPERTY, value, faults.report());
    }

    private static void run(Faults.Scenario scenario, Faults faults, OptionalLong seed) {
        try {
            scenario.run(faults);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        } catch (Exception | AssertionError e) {
            throw new AssertionError("%s%n%s".formatted(e, report(faults, seed)), e);
        }
    }
}
