package io.leme.common.process;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;

/// Links functions of the C library for which the JDK has no call.
public final class CLibrary {
    private CLibrary() {}

    @SuppressWarnings("restricted")
    public static MethodHandle link(
            String name, FunctionDescriptor signature, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature, options);
    }
}
