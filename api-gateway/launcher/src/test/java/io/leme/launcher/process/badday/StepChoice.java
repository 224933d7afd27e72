package io.leme.launcher.process.badday;

import io.leme.machinery.apiclient.KubeObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The steps that a story can take in a round, of which one is drawn.
///
/// Each kind of step has random numbers of its own, so a change to one kind alters only the stories
/// that take it. An offer may depend only on earlier steps and on what [ObjectLines] shows.
final class StepChoice {
    private final int seed;
    private final StoryObjects objects;
    private double earliest = Double.MAX_VALUE;
    private Supplier<String> chosen = () -> "wait";
    private SplittableRandom random = new SplittableRandom(0);
    private final List<String> picked = new ArrayList<>();

    StepChoice(int seed, StoryObjects objects) {
        this.seed = seed;
        this.objects = objects;
    }

    /// The least of exponentially distributed numbers wins in proportion to its weight.
    void offer(int weight, String verb, Runnable step) {
        var own = new SplittableRandom((seed * 100L + objects.round()) << 32 ^ verb.hashCode());
        double time = -StrictMath.log(own.nextDouble()) / weight;
        if (time < earliest) {
            earliest = time;
            random = own;
            chosen =
                    () -> {
                        step.run();
                        return (verb + " " + String.join(" ", picked)).strip();
                    };
        }
    }

    /// Offers a step on one of the targets, if there is any.
    void offer(int weight, String verb, Stream<KubeObject> targets, Consumer<KubeObject> step) {
        List<KubeObject> all = targets.toList();
        if (!all.isEmpty()) {
            offer(weight, verb, () -> step.accept(pick(all)));
        }
    }

    /// Like [#offer], for all objects with the id of the target. A step on only one of them would
    /// make it matter which one a controller prefers.
    void offerOnTwins(
            int weight, String verb, Stream<KubeObject> targets, Consumer<KubeObject> step) {
        List<KubeObject> all = targets.toList();
        offer(
                weight,
                verb,
                all.stream(),
                target ->
                        all.stream()
                                .filter(each -> objects.id(each).equals(objects.id(target)))
                                .forEach(step));
    }

    /// @return the step in words
    String take() {
        return chosen.get();
    }

    /// For a step that is being taken, whose words then include the result.
    KubeObject pick(List<KubeObject> targets) {
        KubeObject target =
                targets.stream()
                        .sorted(Comparator.comparing(new ObjectLines(objects)::of))
                        .toList()
                        .get(random.nextInt(targets.size()));
        picked.add(objects.id(target));
        return target;
    }

    String pick(String label, String... values) {
        String value = values[random.nextInt(values.length)];
        picked.add(label + "=" + value);
        return value;
    }
}
