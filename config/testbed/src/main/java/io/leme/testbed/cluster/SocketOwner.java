package io.leme.testbed.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Finds the process that has opened a TCP connection, in Linux' `/proc`.
final class SocketOwner {
    private static final List<String> TABLES = List.of("self/net/tcp6", "self/net/tcp");
    private static final int LOCAL_FIELD = 1;
    private static final int REMOTE_FIELD = 2;
    private static final int INODE_FIELD = 9;

    private SocketOwner() {}

    /// The candidate that has a connection between these local ports; none if it is closed.
    static Optional<LocalMember> find(
            int clientPort, int serverPort, List<LocalMember> candidates) {
        return TABLES.stream()
                .flatMap(table -> inode(table, clientPort, serverPort).stream())
                .map(inode -> Path.of("socket:[" + inode + "]"))
                .findFirst()
                .flatMap(socket ->
                        candidates.stream().filter(each -> has(each.pid(), socket)).findFirst());
    }

    private static Optional<String> inode(String table, int clientPort, int serverPort) {
        String local = ":%04X".formatted(clientPort);
        String remote = ":%04X".formatted(serverPort);
        return ProcFiles.read(table)
                .lines()
                .filter(line -> line.contains(local))
                .map(line -> line.strip().split(" +", -1))
                .filter(fields -> fields[LOCAL_FIELD].endsWith(local))
                .filter(fields -> fields[REMOTE_FIELD].endsWith(remote))
                .map(fields -> fields[INODE_FIELD])
                .findFirst();
    }

    private static boolean has(long pid, Path socket) {
        return ProcFiles.list(pid + "/fd").stream().anyMatch(each -> refersTo(each, socket));
    }

    private static boolean refersTo(Path descriptor, Path socket) {
        try {
            return Files.readSymbolicLink(descriptor).equals(socket);
        } catch (IOException closed) {
            return false;
        }
    }
}
