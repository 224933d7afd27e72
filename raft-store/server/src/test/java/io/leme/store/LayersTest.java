package io.leme.store;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The laws of the layers that import lists cannot say: cycles, and names written out in full.
@Tag("slow")
final class LayersTest {
    private static final String ROOT = "io.leme.store";

    private static final Pattern SYSTEM_CLOCK =
            Pattern.compile(
                    "java.lang.System.(nanoTime|currentTimeMillis).*|java.util.Date.<init>\\(\\)"
                            + "|java.time.(\\w+.now|Clock.system|InstantSource.system).*"
                            + "|.*Ticker.SYSTEM");

    private static final Set<String> OTHER_WIRING =
            Set.of(
                    // One for the whole process.
                    "Ticker.<clinit>",
                    "TlsHandshakeHandler.<clinit>",
                    // Created by the state machine, which may hold no clock.
                    "ReadAhead.<init>",
                    "CompactionStats.<init>",
                    // For commands that run without a member.
                    "RocksBackend.open",
                    "EtcdSnapshot.fill",
                    // Other processes check a new certificate by their clocks.
                    "PortTlsSettings.keyManager");

    private static final JavaClasses PRODUCT =
            new ClassFileImporter()
                    .withImportOption(new ImportOption.DoNotIncludeTests())
                    .withImportOption(location -> !location.contains("-tests.jar"))
                    .importPackages(ROOT);

    @Test
    void packagesFormNoCycle() {
        slices().matching(ROOT + ".(**)").should().beFreeOfCycles().check(PRODUCT);
    }

    @Test
    void applyAndCommandReadNoClock() {
        noClasses()
                .that()
                .resideInAnyPackage(ROOT + ".apply..", ROOT + ".command..")
                .should()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(Clock.class, Instant.class, LocalDateTime.class)
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName(ROOT + ".base.Ticker")
                .check(PRODUCT);
    }

    @Test
    void onlyTheWiringNamesTheClocksOfTheSystem() {
        noClasses()
                .that()
                .resideOutsideOfPackages(ROOT, ROOT + ".server..", ROOT + ".cli..")
                .should()
                .accessTargetWhere(
                        describe("it is a clock of the system", LayersTest::namesSystemClock))
                .check(PRODUCT);
    }

    private static boolean namesSystemClock(JavaAccess<?> access) {
        String origin =
                access.getOriginOwner().getSimpleName() + "." + access.getOrigin().getName();
        return SYSTEM_CLOCK.matcher(access.getTarget().getFullName()).matches()
                && !OTHER_WIRING.contains(origin);
    }

    @Test
    void applyAndCommandTakeNoChance() {
        noClasses()
                .that()
                .resideInAnyPackage(ROOT + ".apply..", ROOT + ".command..")
                .should()
                .dependOnClassesThat()
                .areAssignableTo(RandomGenerator.class)
                .orShould()
                .callMethod(Math.class, "random")
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(Random.class, UUID.class)
                .check(PRODUCT);
    }

    @Test
    void applyAndCommandStartNoThreadAndReadNoSetting() {
        noClasses()
                .that()
                .resideInAnyPackage(ROOT + ".apply..", ROOT + ".command..")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(Thread.class, ThreadLocal.class)
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(Executor.class)
                .orShould()
                .callMethod(System.class, "getProperty", String.class)
                .orShould()
                .callMethod(System.class, "getenv", String.class)
                .orShould()
                .dependOnClassesThat()
                .resideInAPackage(ROOT + ".config..")
                .check(PRODUCT);
    }

    @Test
    void foreignEnginesStayBehindTheirDoor() {
        onlyIn(List.of(ROOT + ".ratis.."), "org.apache.ratis..");
        onlyIn(List.of(ROOT + ".storage.rocksdb.."), "org.rocksdb..");
        onlyIn(List.of(ROOT + ".tracing.."), "io.opentelemetry..");
    }

    @Test
    void onlyRpcFollowAndTheRootSeeTheWire() {
        onlyIn(List.of(ROOT, ROOT + ".rpc..", ROOT + ".follow"), "io.grpc..");
    }

    @Test
    void nettyStaysAtThePortsOfClientsAndPeers() {
        onlyIn(
                List.of(ROOT, ROOT + ".rpc..", ROOT + ".net", ROOT + ".ratis.transport"),
                "io.netty..");
    }

    /// Rows of an etcd hold messages, too.
    @Test
    void messagesStayWhereTheyComeIn() {
        onlyIn(
                List.of(ROOT, ROOT + ".rpc..", ROOT + ".follow", ROOT + ".offline.etcd.."),
                "com.google.protobuf..",
                "io.leme.wire..");
    }

    private void onlyIn(List<String> owners, String... packages) {
        noClasses()
                .that()
                .resideOutsideOfPackages(owners.toArray(String[]::new))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(packages)
                .check(PRODUCT);
    }
}
