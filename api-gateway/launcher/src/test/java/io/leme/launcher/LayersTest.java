package io.leme.launcher;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The rules of the gateway's layers that neither Maven nor Checkstyle's import control can
/// express: cycles, fully qualified names, and calls.
@Tag("slow")
final class LayersTest {
    private static final String META = "io.leme.machinery.meta..";

    /// Calls the plugins of key services, by gRPC on Netty.
    private static final String KMS = "io.leme.gateway.encryption.kms";

    /// Serves etcd's API, and passes its messages to the client.
    private static final String KEYS = "io.leme.gateway.keys..";

    /// Calls webhooks and other servers, on Netty.
    private static final String OUTBOUND = "io.leme.gateway.outbound";

    private static final Pattern SYSTEM_CLOCK =
            Pattern.compile(
                    "java.lang.System.(nanoTime|currentTimeMillis)"
                            + "|java.time.(Clock|InstantSource).system"
                            + "|java.time.\\w+.now[(](?!java.time.Clock)"
                            + "|java.util.Date.<init>[(][)]");

    private static final JavaClasses PRODUCT =
            new ClassFileImporter()
                    .withImportOption(new ImportOption.DoNotIncludeTests())
                    .withImportOption(location -> !location.contains("-tests.jar"))
                    .importPackages(
                            "io.leme.common",
                            "io.leme.machinery",
                            "io.leme.gateway",
                            "io.leme.controllers",
                            "io.leme.simulation",
                            "io.leme.launcher");

    @Test
    void packagesFormNoCycle() {
        slices().matching("io.leme.(**)").should().beFreeOfCycles().check(PRODUCT);
    }

    @Test
    void thePartsOfEachModuleFormNoCycle() {
        slices().matching("io.leme.(*).(*)..").should().beFreeOfCycles().check(PRODUCT);
    }

    @Test
    void onlyHttpAndTheServerUseTheHttpEngine() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        "io.leme.gateway.server",
                        "io.leme.gateway.http..",
                        "io.leme.common.http2",
                        KMS,
                        OUTBOUND)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("com.linecorp.armeria..", "io.netty..")
                .check(PRODUCT);
    }

    @Test
    void onlyTheCommandsStartAStore() {
        noClasses()
                .that()
                .resideOutsideOfPackages("io.leme.launcher", "io.leme.launcher.cli")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.leme.store..")
                .check(PRODUCT);
    }

    @Test
    void theStoreIsReachedThroughTheClientAlone() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        KMS,
                        KEYS,
                        "io.leme.common.etcdjson",
                        "io.leme.common.direct",
                        "io.leme.common.recipe")
                .and()
                .haveNameNotMatching(".*[.](GrpcSpaceWatches|WireCalls)([$].*)?")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.leme.wire..", "io.grpc..")
                .check(PRODUCT);
    }

    /// All other classes take an `InstantSource` or a `LongSupplier`, which tests advance.
    @Test
    void onlyTheWiringAndTheWaitsOfThreadsNameTheSystemClock() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        "io.leme.common..", "io.leme.launcher.cli", "io.leme.launcher.cluster")
                .and()
                .haveNameNotMatching(".*[.](GatewayServer|Terminal|UpBackup)")
                .and()
                .haveNameNotMatching(".*[.](WaitLimit|SystemTimers|ClockThread|TimeSlice)")
                .should()
                .accessTargetWhere(
                        describe(
                                "it is the system clock",
                                access ->
                                        SYSTEM_CLOCK
                                                .matcher(access.getTarget().getFullName())
                                                .lookingAt()))
                .check(PRODUCT);
    }

    @Test
    void metaDependsOnNoOtherPackage() {
        noClasses()
                .that()
                .resideInAPackage(META)
                .should()
                .dependOnClassesThat(
                        resideInAPackage("io.leme..").and(resideOutsideOfPackage(META)))
                .check(PRODUCT);
    }
}
