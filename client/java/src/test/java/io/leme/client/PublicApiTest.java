package io.leme.client;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks that the public API of the client consists of its own types and the JDK's.
///
/// The packages below `io.leme.client.grpc` are internal, although some of their classes are
/// public.
@Tag("slow")
final class PublicApiTest {
    private static final List<String> INTERNAL =
            List.of("io.grpc", "io.netty", "com.google", "io.leme.wire", "io.leme.client.grpc");

    private static final JavaClasses PRODUCT =
            new ClassFileImporter()
                    .withImportOption(new ImportOption.DoNotIncludeTests())
                    .importPackages("io.leme.client");

    @Test
    void publicTypesUseOnlyTypesOfTheClientAndTheJdk() {
        classes()
                .that()
                .arePublic()
                .and()
                .resideOutsideOfPackage("io.leme.client.grpc..")
                .should(new UsesNoInternalType())
                .check(PRODUCT);
    }

    @Test
    void packagesFormNoCycle() {
        slices().matching("io.leme.client.(**)").should().beFreeOfCycles().check(PRODUCT);
    }

    private static final class UsesNoInternalType extends ArchCondition<JavaClass> {
        UsesNoInternalType() {
            super("use only types of the client and of the JDK");
        }

        @Override
        public void check(JavaClass type, ConditionEvents events) {
            Stream<JavaType> parents =
                    Stream.concat(type.getSuperclass().stream(), type.getInterfaces().stream());
            report(type, type.getName(), parents, events);
            for (JavaMember member : type.getMembers()) {
                if (isPublicOrProtected(member)) {
                    report(type, member.getFullName(), typesOf(member), events);
                }
            }
        }

        private static boolean isPublicOrProtected(JavaMember member) {
            return member.getModifiers().contains(JavaModifier.PUBLIC)
                    || member.getModifiers().contains(JavaModifier.PROTECTED);
        }

        private static Stream<JavaType> typesOf(JavaMember member) {
            if (member instanceof JavaField field) {
                return Stream.of(field.getType());
            }
            JavaCodeUnit code = (JavaCodeUnit) member;
            return Stream.of(
                            Stream.of(code.getReturnType()),
                            code.getParameterTypes().stream(),
                            code.getExceptionTypes().stream())
                    .flatMap(types -> types);
        }

        private static void report(
                JavaClass owner, String where, Stream<JavaType> types, ConditionEvents events) {
            types.flatMap(type -> type.getAllInvolvedRawTypes().stream())
                    .filter(type -> INTERNAL.stream().anyMatch(type.getPackageName()::startsWith))
                    .map(type -> where + " uses " + type.getName())
                    .forEach(text -> events.add(SimpleConditionEvent.violated(owner, text)));
        }
    }
}
