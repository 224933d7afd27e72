package io.leme.launcher;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The rules of the gateway's layers that neither Maven nor Checkstyle's import control can
/// express: cycles, and fully qualified names.
@Tag("slow")
final class LayersTest {
    private static final String META = "io.leme.machinery.meta..";

    /// Calls the plugins of key services, by gRPC on Netty.
    private static final String KMS = "io.leme.gateway.encryption.kms";

    private static final JavaClasses PRODUCT =
            new ClassFileImporter()
                    .withImportOption(new ImportOption.DoNotIncludeTests())
                    .withImportOption(location -> !location.contains("-tests.jar"))
                    .importPackages(
                            "io.leme.common",
                            "io.leme.machinery",
                            "io.leme.gateway",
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
                .resideOutsideOfPackages("io.leme.gateway.server", "io.leme.gateway.http..", KMS)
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
                .resideOutsideOfPackage(KMS)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.leme.wire..", "io.grpc..")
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
