package io.leme.test;

import io.leme.test.fault.Calm;
import io.leme.test.fault.ChaosTest;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/// The extension behind [EnableLeme], for tests that register extensions themselves.
public final class LemeExtension
        implements BeforeAllCallback,
                BeforeEachCallback,
                AfterEachCallback,
                AfterAllCallback,
                ParameterResolver,
                TestInstancePreConstructCallback,
                TestTemplateInvocationContextProvider {
    private static final ExtensionContext.Namespace STORE =
            ExtensionContext.Namespace.create(LemeExtension.class);
    private static final String VERSION = "--emulated-version";
    private static final String PARALLEL = "junit.jupiter.execution.parallel.enabled";

    /// The servers of this JVM. They are not in the store of the root context, because Surefire
    /// gives each class a root context of its own if it reuses its forks. Nobody has to close them:
    /// they end with the JVM.
    private static final Map<List<String>, LemeServers> SERVERS_BY_OPTIONS =
            new ConcurrentHashMap<>();

    /// Keeps default fabric8 clients from the developer's cluster already, because JUnit runs the
    /// initializers of static extensions before any callback.
    public LemeExtension() {
        DefaultClients.guard();
    }

    /// Begins the test or the class, because the initializers of its fields may build clients.
    @Override
    public void preConstructTestInstance(
            TestInstanceFactoryContext factory, ExtensionContext context) {
        if (context.getTestMethod().isPresent()) {
            scope(context);
        } else {
            beforeAll(context);
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        if (context.getStore(STORE).get(context.getUniqueId()) != null) {
            return;
        }
        Class<?> test = context.getRequiredTestClass();
        prepareResets(context);
        LemeServers servers = servers(context);
        prepare(test, servers);
        scope(context);
        AnnotationSupport.findAnnotation(test, EnableLeme.class)
                .map(annotation -> Stream.of(annotation.crds()).map(Path::of).toList())
                .filter(crds -> !crds.isEmpty())
                .ifPresent(crds -> servers.kubernetes().define(crds));
        setFields(test, null, context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        scope(context);
        for (Object instance : context.getRequiredTestInstances().getAllInstances()) {
            setFields(instance.getClass(), instance, context);
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (context.getExecutionException().isPresent()) {
            String log = scope(context).log();
            if (!log.isEmpty()) {
                System.err.printf("The log of Leme during %s:%n%s", context.getDisplayName(), log);
            }
            reportFaults(context);
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (context.getExecutionException().isPresent()) {
            reportFaults(context);
        }
    }

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), ChaosTest.class);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
            ExtensionContext context) {
        return FaultSettings.invocations(context);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return Injectable.of(parameter.getParameter().getType()).isPresent();
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Injectable type = Injectable.of(parameter.getParameter().getType()).orElseThrow();
        return scope(context).get(type, parameter.isAnnotated(Calm.class));
    }

    /// Constructors belong to the test that the instance is made for. JUnit asks since 5.12.
    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    /// Includes the faults of the classes around a test, whose static clients it may have used.
    private static void reportFaults(ExtensionContext context) {
        TestScope scope = context.getStore(STORE).get(context.getUniqueId(), TestScope.class);
        String report = scope == null ? "" : scope.faultReport();
        if (!report.isEmpty()) {
            String name =
                    context.getTestMethod().map(Method::getName).orElseGet(context::getDisplayName);
            System.err.print(name + " failed. " + report);
        }
        context.getParent().ifPresent(LemeExtension::reportFaults);
    }

    /// A nested class without nodes and options has the servers of the class around it.
    private static LemeServers servers(ExtensionContext context) {
        return resetting(context)
                .map(ResettingServer::servers)
                .orElseGet(() ->
                        SERVERS_BY_OPTIONS.computeIfAbsent(
                                options(context), key -> new LemeServers(null, key)));
    }

    /// The server of the innermost class that resets, unless one further in has other options.
    private static Optional<ResettingServer> resetting(ExtensionContext context) {
        Optional<EnableLeme> own =
                AnnotationSupport.findAnnotation(context.getTestClass(), EnableLeme.class);
        return own.filter(each -> !each.reset() && !options(each).isEmpty()).isPresent()
                ? Optional.empty()
                : Optional.ofNullable(
                                context.getStore(STORE)
                                        .get(List.of(context.getUniqueId()), ResettingServer.class))
                        .or(() -> context.getParent().flatMap(LemeExtension::resetting));
    }

    /// Gives a class that resets its server. What a nested class added to the server of the class
    /// around it would be gone before its first test.
    private static void prepareResets(ExtensionContext context) {
        Class<?> test = context.getRequiredTestClass();
        Optional<EnableLeme> own = AnnotationSupport.findAnnotation(test, EnableLeme.class);
        if (own.filter(EnableLeme::reset).isPresent()) {
            context.getStore(STORE)
                    .put(List.of(context.getUniqueId()), new ResettingServer(options(context)));
        } else if (resetting(context).isPresent()
                && (own.filter(each -> each.crds().length > 0).isPresent()
                        || !AnnotationSupport.findAnnotatedMethods(
                                        test, BeforeAll.class, HierarchyTraversalMode.TOP_DOWN)
                                .isEmpty())) {
            throw new IllegalStateException(
                    test.getName()
                            + " has crds or @BeforeAll methods, whose work a reset would undo;"
                            + " give it @EnableLeme(reset = true)");
        }
    }

    private static List<String> options(ExtensionContext context) {
        List<String> options =
                annotations(context)
                        .map(LemeExtension::options)
                        .filter(each -> !each.isEmpty())
                        .findFirst()
                        .orElseGet(ArrayList::new);
        String version = System.getProperty("leme.emulatedVersion", "");
        if (!version.isEmpty() && options.stream().noneMatch(each -> each.startsWith(VERSION))) {
            options.add(VERSION + "=" + version);
        }
        return options;
    }

    private static List<String> options(EnableLeme annotation) {
        List<String> options = new ArrayList<>(List.of(annotation.options()));
        if (annotation.nodes() != 0) {
            options.add("--nodes=" + annotation.nodes());
        }
        return options;
    }

    /// Those of the test's class and of the classes around it, from the inside out.
    private static Stream<EnableLeme> annotations(ExtensionContext context) {
        return Stream.concat(
                AnnotationSupport.findAnnotation(context.getTestClass(), EnableLeme.class).stream(),
                context.getParent().stream().flatMap(LemeExtension::annotations));
    }

    /// Starts the server for the first class that needs it, and loads the client libraries of that
    /// class meanwhile. Both take about as long.
    private static void prepare(Class<?> test, LemeServers servers) {
        Stream<Class<?>> types =
                Stream.concat(
                        fields(test, field -> true).stream().map(Field::getType),
                        ReflectionSupport.findMethods(
                                        test, method -> true, HierarchyTraversalMode.TOP_DOWN)
                                .stream()
                                .flatMap(method -> Stream.of(method.getParameterTypes())));
        Set<Injectable> wanted =
                types.flatMap(type -> Injectable.of(type).stream()).collect(Collectors.toSet());
        wanted.remove(Injectable.STORE);
        if (!wanted.isEmpty() && servers.prepareKubernetes()) {
            wanted.forEach(TestScope::load);
        }
    }

    /// Contexts see the values of their parents, so each needs a key of its own.
    @SuppressWarnings("deprecation") // Its successor does not exist in JUnit 5.
    private static TestScope scope(ExtensionContext context) {
        TestScope scope =
                Objects.requireNonNull(
                        context.getStore(STORE)
                                .getOrComputeIfAbsent(
                                        context.getUniqueId(),
                                        id -> newScope(context),
                                        TestScope.class));
        scope.directDefaultClients(
                context.getConfigurationParameter(PARALLEL, Boolean::parseBoolean).orElse(false));
        return scope;
    }

    /// The reset comes before anything of a test is made, such as its user.
    private static TestScope newScope(ExtensionContext context) {
        FaultSettings faults = FaultSettings.of(context, annotations(context));
        ResettingServer resetting = resetting(context).orElse(null);
        LemeServers servers = servers(context);
        boolean ofTest = isTest(context);
        AutoCloseable end = () -> {};
        if (resetting == null) {
            end = servers.begin(context.getUniqueId());
        } else if (ofTest) {
            resetting.beginTest();
            end = resetting::endTest;
        }
        return new TestScope(servers, faults, resetting, ofTest, end);
    }

    /// The context around the invocations of a parameterized test has a method too.
    private static boolean isTest(ExtensionContext context) {
        String id = context.getUniqueId();
        return context.getTestMethod().isPresent()
                && !id.startsWith("[test-template:", id.lastIndexOf("/[") + 1);
    }

    /// Sets the static fields of a class, or the other fields of an instance.
    private static void setFields(
            Class<?> type, @Nullable Object instance, ExtensionContext context) {
        for (Field field :
                fields(
                        type,
                        each -> Modifier.isStatic(each.getModifiers()) == (instance == null))) {
            Optional<Injectable> value = Injectable.of(field.getType());
            if (value.isPresent() && !Modifier.isFinal(field.getModifiers())) {
                boolean calm = AnnotationSupport.isAnnotated(field, Calm.class);
                scope(context).inject(field, instance, value.get(), calm);
            }
        }
    }

    private static List<Field> fields(Class<?> type, Predicate<Field> condition) {
        return ReflectionSupport.findFields(type, condition, HierarchyTraversalMode.TOP_DOWN);
    }
}
