package io.leme.test;

import io.leme.test.fault.ChaosTest;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/// The fault settings of a JUnit test, or of a class for its static members. They must be known
/// before its first client is created.
///
/// @param seed of its chaos; empty also if that is turned off
record FaultSettings(Mode mode, OptionalLong seed) {
    /// The only place in which JUnit tells a constructor the number of the invocation.
    private static final Pattern INVOCATION = Pattern.compile("invocation:#(\\d+)]$");

    enum Mode {
        NO_FAULTS,
        SINGLE_FAULTS,
        CHAOS
    }

    /// @param annotations those of the class and of the classes around it, from the inside out
    static FaultSettings of(ExtensionContext context, Stream<EnableLeme> annotations) {
        Optional<ChaosTest> many =
                AnnotationSupport.findAnnotation(context.getTestMethod(), ChaosTest.class);
        if (many.isPresent()) {
            return new FaultSettings(
                    Mode.CHAOS, seeds(many.get(), context).get(invocation(context)));
        }
        return annotations
                .map(EnableLeme::chaos)
                .filter(seed -> seed != EnableLeme.NO_CHAOS)
                .findFirst()
                .map(seed ->
                        new FaultSettings(
                                Mode.CHAOS, Chaos.seeds(seed, 1, override(context)).get(0)))
                .orElseGet(() ->
                        new FaultSettings(
                                asksForFaults(context) ? Mode.SINGLE_FAULTS : Mode.NO_FAULTS,
                                OptionalLong.empty()));
    }

    /// Whether the clients are a user that can meet faults, and not the administrator.
    boolean ownUser() {
        return mode != Mode.NO_FAULTS;
    }

    /// The runs of a [ChaosTest].
    static Stream<TestTemplateInvocationContext> invocations(ExtensionContext context) {
        ChaosTest test =
                AnnotationSupport.findAnnotation(context.getTestMethod(), ChaosTest.class)
                        .orElseThrow();
        return seeds(test, context).stream().map(Invocation::new);
    }

    private record Invocation(OptionalLong seed) implements TestTemplateInvocationContext {
        @Override
        public String getDisplayName(int index) {
            return seed.isPresent() ? "seed " + seed.getAsLong() : "without chaos";
        }
    }

    private static List<OptionalLong> seeds(ChaosTest test, ExtensionContext context) {
        return Chaos.seeds(test.from(), test.seeds(), override(context));
    }

    /// Configuration parameters include the system properties.
    private static @Nullable String override(ExtensionContext context) {
        return context.getConfigurationParameter(Chaos.PROPERTY).orElse(null);
    }

    /// Counted from 0.
    private static int invocation(ExtensionContext context) {
        Matcher number = INVOCATION.matcher(context.getUniqueId());
        return number.find() ? Integer.parseInt(number.group(1)) - 1 : 0;
    }

    private static boolean asksForFaults(ExtensionContext context) {
        return Stream.concat(
                                context.getTestMethod().stream().flatMap(FaultSettings::parameters),
                                context.getTestClass().stream().flatMap(FaultSettings::sharedTypes))
                        .anyMatch(Faults.class::equals)
                || context.getParent().filter(FaultSettings::asksForFaults).isPresent();
    }

    /// The types that a class asks for on behalf of all its tests.
    private static Stream<Class<?>> sharedTypes(Class<?> test) {
        HierarchyTraversalMode order = HierarchyTraversalMode.TOP_DOWN;
        Stream<Executable> lifecycle =
                Stream.of(BeforeAll.class, BeforeEach.class, AfterEach.class, AfterAll.class)
                        .flatMap(type ->
                                AnnotationSupport.findAnnotatedMethods(test, type, order).stream());
        return Stream.concat(
                ReflectionSupport.findFields(test, field -> true, order).stream()
                        .map(Field::getType),
                Stream.concat(lifecycle, Stream.of(test.getDeclaredConstructors()))
                        .flatMap(FaultSettings::parameters));
    }

    private static Stream<Class<?>> parameters(Executable executable) {
        return Stream.of(executable.getParameterTypes());
    }
}
