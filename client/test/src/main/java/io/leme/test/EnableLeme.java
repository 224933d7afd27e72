package io.leme.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/// Gives the tests of a class a Kubernetes API server.
///
/// ```java
/// @EnableLeme(crds = "src/main/crds")
/// class OperatorTest {
///     @Test
///     void createsTheDeployment(KubernetesClient client) { ... }
/// }
/// ```
///
/// Parameters of these types are resolved, and fields that the test has not set are set:
/// - `io.fabric8.kubernetes.client.KubernetesClient`
/// - `io.kubernetes.client.openapi.ApiClient`
/// - `io.leme.client.LemeClient`, connected to an empty store with etcd's API
/// - [Leme], for the kubeconfig and the name of the namespace
/// - [Faults], to give the test's clients faults
///
/// All classes of the JVM with the same [#nodes] and [#options] share one server, which starts when
/// it is first needed. Each test has a namespace of its own, which is the default one of its
/// clients. Static fields and `@BeforeAll` methods have that of their class. What a test has
/// created is deleted after it, also if it has finalizers.
///
/// A fabric8 client that is built without settings reaches this server, and not the developer's
/// cluster, unless the system property `leme.defaultClient` is `off`.
///
/// The system property `leme.emulatedVersion`, such as `1.36`, selects an earlier release of
/// Kubernetes.
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.ANNOTATION_TYPE})
@ExtendWith(LemeExtension.class)
public @interface EnableLeme {
    /// The value of [#chaos] that is no seed.
    long NO_CHAOS = Long.MIN_VALUE;

    /// Files with custom resource definitions, in YAML or JSON, or folders of such files. Paths are
    /// relative to the working directory, which is that of the module in Maven and Gradle. They are
    /// served before the first test of the class starts.
    String[] crds() default {};

    /// The number of simulated nodes. With nodes the server also has a scheduler and the
    /// controllers of workloads, so that pods seem to run.
    int nodes() default 0;

    /// Further options of `leme up`, such as `--time-scale=60`.
    String[] options() default {};

    /// Whether each test begins with the cluster as it was after the `@BeforeAll` methods. The
    /// class gets a server of its own. Its tests run one at a time, and have the namespace of the
    /// class.
    boolean reset() default false;

    /// A seed for a mix of faults, which all injected clients meet unless they are marked
    /// [Calm][io.leme.test.fault.Calm]. A test that fails prints the seed and the faults. The
    /// system property `leme.chaos` replaces the seed with another, or with `off`.
    long chaos() default NO_CHAOS;
}
