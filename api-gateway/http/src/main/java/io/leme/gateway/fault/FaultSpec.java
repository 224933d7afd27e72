package io.leme.gateway.fault;

import io.leme.gateway.registry.memory.StrictField;
import io.leme.machinery.view.ApiEnum;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The `spec` of a rule.
///
/// @param probability of the fault for each selected target; scales the shares of
///   [ActiveRule.ChaosMix]
/// @param count most faults to inject
/// @param duration zero for a fault without one
record FaultSpec(
        FaultSelector match,
        FaultType fault,
        long seed,
        double probability,
        long count,
        Duration duration) {
    private static final Duration MAX_DURATION = Duration.ofHours(1);

    /// The result has no meaning if a mistake was reported.
    static FaultSpec parse(StrictField spec) {
        spec.only("match", "fault", "seed", "probability", "count", "duration");
        Optional<FaultType> fault = fault(spec.at("fault"));
        double probability = spec.at("probability").number().orElse(1.0);
        if (probability < 0 || probability > 1) {
            spec.at("probability").invalid("must be from 0 to 1");
        }
        long count = spec.at("count").integer().orElse(Long.MAX_VALUE);
        if (count < 1) {
            spec.at("count").invalid("must be at least 1");
        }
        FaultType type = fault.orElse(FaultType.CHAOS);
        return new FaultSpec(
                FaultSelector.parse(spec.at("match"), type.verbs()),
                type,
                spec.at("seed").integer().orElse(0L),
                probability,
                count,
                fault.map(known -> duration(spec.at("duration"), known)).orElse(Duration.ZERO));
    }

    private static Optional<FaultType> fault(StrictField field) {
        List<String> texts = ApiEnum.texts(FaultType.values());
        Optional<FaultType> fault = ApiEnum.of(FaultType.class, field.value());
        if (!field.isPresent()) {
            field.required("one of " + String.join(", ", texts));
        } else if (fault.isEmpty()) {
            field.notSupported(texts);
        }
        return fault;
    }

    private static Duration duration(StrictField field, FaultType fault) {
        if (field.isPresent() && fault.defaultDuration().isEmpty()) {
            field.forbidden(fault.text() + " has no duration");
        }
        Duration duration = field.duration().or(fault::defaultDuration).orElse(Duration.ZERO);
        if (duration.isNegative() || duration.compareTo(MAX_DURATION) > 0) {
            field.invalid("must be from 0s to 1h");
        }
        return duration;
    }
}
