package io.leme.launcher.process;

import io.leme.common.file.DurableFiles;
import io.leme.fixtures.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// Gives tests the gateway that they share: it is started for the first class that asks for one,
/// and ends after the last test of all. Each class keeps to a namespace of its own there, and
/// removes the kinds that it has defined. A class marked [GatewayOfItsOwn] gets another one.
public final class SharedGateway implements BeforeAllCallback, ParameterResolver {
    /// What ends with the tests.
    private record Started(Path folder, TestGateway gateway) implements AutoCloseable {
        static Started start() {
            try {
                Path folder = Files.createTempDirectory("leme-gateway-tests");
                return new Started(folder, TestGateway.start(folder));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }

        @Override
        public void close() throws InterruptedException {
            gateway.close();
            DurableFiles.deleteTree(folder);
        }
    }

    /// A class is skipped here, because a parameter that cannot be resolved is a failure.
    @Override
    public void beforeAll(ExtensionContext context) {
        Programs.require("etcd");
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestGateway.class;
    }

    @Override
    public TestGateway resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> test = context.getRequiredTestClass();
        boolean isAlone = test.isAnnotationPresent(GatewayOfItsOwn.class);
        ExtensionContext owner = isAlone ? context : context.getRoot();
        // Not one key for all: a class also finds what the root has.
        Class<?> key = isAlone ? test : SharedGateway.class;
        return owner.getStore(Namespace.create(SharedGateway.class))
                .computeIfAbsent(key, _ -> Started.start(), Started.class)
                .gateway();
    }
}
