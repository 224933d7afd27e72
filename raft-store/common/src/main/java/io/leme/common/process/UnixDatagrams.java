package io.leme.common.process;

import static java.lang.foreign.MemoryLayout.PathElement.groupElement;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.invoke.MethodHandle;

/// Sends datagrams to Unix domain sockets on 64-bit Linux. Calls the C library, because the JDK has
/// only stream sockets in this domain.
///
/// Threads: any.
@SuppressWarnings("restricted")
final class UnixDatagrams {
    private static final short AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int EINTR = 4;

    /// The size of `sun_path`, without the null byte that ends a path.
    private static final int MAX_NAME_BYTES = 107;

    private static final StructLayout CALL_STATE = Linker.Option.captureStateLayout();
    private static final Linker.Option ERRNO = Linker.Option.captureCallState("errno");
    private static final MethodHandle SOCKET =
            CLibrary.link(
                    "socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT), ERRNO);
    private static final MethodHandle SENDTO =
            CLibrary.link(
                    "sendto",
                    FunctionDescriptor.of(
                            JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT),
                    ERRNO);
    private static final MethodHandle CLOSE =
            CLibrary.link("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

    private UnixDatagrams() {}

    /// Blocks while the queue of the receiver is full.
    ///
    /// @param name the path of a socket, or `@` and a name in the abstract namespace
    static void send(String name, String text) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment address = address(arena, name);
            MemorySegment message = arena.allocateFrom(JAVA_BYTE, text.getBytes(UTF_8));
            MemorySegment state = arena.allocate(CALL_STATE);
            int socket = (int) call(SOCKET, state, (int) AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
            if (socket < 0) {
                throw failure(state);
            }
            try {
                sendTo(socket, message, address, state);
            } finally {
                var _ = call(CLOSE, socket);
            }
        }
    }

    private static void sendTo(
            int socket, MemorySegment message, MemorySegment address, MemorySegment state)
            throws IOException {
        int addressBytes = (int) address.byteSize();
        while ((long)
                        call(
                                SENDTO,
                                state,
                                socket,
                                message,
                                message.byteSize(),
                                0,
                                address,
                                addressBytes)
                < 0) {
            if (errno(state) != EINTR) {
                throw failure(state);
            }
        }
    }

    /// A `sockaddr_un` of the exact length, because trailing null bytes would be part of an
    /// abstract name.
    private static MemorySegment address(Arena arena, String name) throws IOException {
        boolean isAbstract = name.startsWith("@");
        byte[] bytes = (isAbstract ? name.substring(1) : name).getBytes(UTF_8);
        if (bytes.length > MAX_NAME_BYTES) {
            throw new IOException("the name is longer than " + MAX_NAME_BYTES + " bytes");
        }
        // A null byte precedes an abstract name, and follows a path.
        MemorySegment address = arena.allocate(Short.BYTES + bytes.length + 1L, Short.BYTES);
        address.set(JAVA_SHORT, 0, AF_UNIX);
        long offset = isAbstract ? Short.BYTES + 1 : Short.BYTES;
        MemorySegment.copy(bytes, 0, address, JAVA_BYTE, offset, bytes.length);
        return address;
    }

    private static int errno(MemorySegment state) {
        return state.get(JAVA_INT, CALL_STATE.byteOffset(groupElement("errno")));
    }

    private static IOException failure(MemorySegment state) {
        MethodHandle strerror = CLibrary.link("strerror", FunctionDescriptor.of(ADDRESS, JAVA_INT));
        var text = (MemorySegment) call(strerror, errno(state));
        return new IOException(text.reinterpret(Long.MAX_VALUE).getString(0));
    }

    // Method handles declare Throwable, but C functions throw nothing.
    @SuppressWarnings("IllegalCatch")
    private static Object call(MethodHandle function, Object... arguments) {
        try {
            return function.invokeWithArguments(arguments);
        } catch (Throwable failure) {
            throw new IllegalStateException("cannot call the C library", failure);
        }
    }
}
