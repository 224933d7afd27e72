package io.leme.controllers.autoscaling;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.view.ApiEnum;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The rules of an autoscaler for one direction: `behavior.scaleUp` or `behavior.scaleDown`.
///
/// @param direction 1 for up, -1 for down
/// @param tolerance the share by which usage may pass its target in this direction
record ScalingRules(
        int direction,
        Duration window,
        double tolerance,
        SelectPolicy selectPolicy,
        List<Policy> policies) {
    private static final double DEFAULT_TOLERANCE = 0.1;
    private static final int DEFAULT_DOWN_WINDOW_SECONDS = 300;

    enum SelectPolicy implements ApiEnum {
        MAX,
        MIN,
        DISABLED
    }

    enum PolicyType implements ApiEnum {
        PODS,
        PERCENT
    }

    /// Allows a change by a number of pods or a percentage in each period.
    record Policy(PolicyType type, int value, Duration period) {
        long step(long sizeAtStart) {
            return type == PolicyType.PERCENT ? Math.ceilDiv(sizeAtStart * value, 100) : value;
        }
    }

    static ScalingRules up(JsonNode behavior) {
        return of(1, behavior.path("scaleUp"), 0);
    }

    static ScalingRules down(JsonNode behavior) {
        return of(-1, behavior.path("scaleDown"), DEFAULT_DOWN_WINDOW_SECONDS);
    }

    private static ScalingRules of(int direction, JsonNode rules, int defaultWindowSeconds) {
        return new ScalingRules(
                direction,
                Duration.ofSeconds(
                        rules.path("stabilizationWindowSeconds").asInt(defaultWindowSeconds)),
                Quantity.amount(rules.path("tolerance").asText())
                        .map(BigDecimal::doubleValue)
                        .orElse(DEFAULT_TOLERANCE),
                ApiEnum.of(SelectPolicy.class, rules.path("selectPolicy")).orElse(SelectPolicy.MAX),
                rules.path("policies").valueStream().map(ScalingRules::policy).toList());
    }

    private static Policy policy(JsonNode policy) {
        return new Policy(
                ApiEnum.of(PolicyType.class, policy.path("type")).orElse(PolicyType.PODS),
                policy.path("value").asInt(),
                Duration.ofSeconds(policy.path("periodSeconds").asInt()));
    }

    /// By how many pods the size may change in this direction now.
    long allowedStep(int current, ScalingHistory history, MonotonicTime now) {
        LongStream steps =
                policies.stream()
                        .mapToLong(policy -> {
                            int change = history.netChange(policy.period(), now);
                            long left =
                                    policy.step(current - (long) change)
                                            - (long) direction * change;
                            return Math.max(0, left);
                        });
        return switch (selectPolicy) {
            case DISABLED -> 0;
            case MIN -> steps.min().orElse(0);
            case MAX -> steps.max().orElse(0);
        };
    }

    /// The times at which these rules may allow more than now.
    Stream<MonotonicTime> changes(ScalingHistory history, MonotonicTime now) {
        return Stream.concat(
                history.windowEnds(window, now),
                policies.stream().flatMap(policy -> history.periodEnds(policy.period(), now)));
    }
}
