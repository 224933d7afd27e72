package io.leme.test.fault;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;

/// Runs a test once for each of many seeds of chaos. It takes the place of `@Test`, in a class with
/// `@EnableLeme`.
///
/// With the system property `leme.chaos` it runs once: under that seed, or without chaos if the
/// value is `off`.
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@TestTemplate
public @interface ChaosTest {
    /// The number of seeds.
    int seeds();

    /// The first seed. The others count up from it.
    long from() default 1;
}
