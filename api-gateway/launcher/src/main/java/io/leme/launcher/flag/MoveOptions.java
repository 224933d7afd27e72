package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.gateway.server.AdvertisedAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Reads the flags of `leme up --moved`.
public record MoveOptions(CommandLine line) {

    private static final String BIND = "--bind-address";
    private static final String ADVERTISE = "--advertise-address";

    public boolean isMoved() {
        line.need("--moved", "--moved-peers");
        return line.isOn("--moved");
    }

    /// The peer URLs of `--moved-peers`, without that of this machine.
    public List<String> peerUrls(UpSettings settings) {
        List<String> urls = new ArrayList<>();
        for (String entry : line.list("--moved-peers")) {
            String[] parts = entry.strip().split("=", -1);
            Optional<String> url =
                    parts.length == 2 && MachineSettings.isName(parts[0])
                            ? url(parts[1], settings.peerPort())
                            : Optional.empty();
            if (url.isEmpty()) {
                throw new UsageException("--moved-peers: " + entry + " is not NAME=ADDRESS[:PORT]");
            }
            if (!parts[0].equals(settings.machine().name())) {
                urls.add(url.get());
            }
        }
        return urls;
    }

    private static Optional<String> url(String address, int standardPort) {
        return FlagChecks.hostAndPort(address)
                .filter(_ -> !address.matches(".*[^:]:"))
                .flatMap(url -> {
                    int port = url.getPort() < 0 ? standardPort : url.getPort();
                    String host = url.getHost().replaceAll("[\\[\\]]", "");
                    return Optional.of(AdvertisedAddress.url(host, port))
                            .filter(_ -> port > 0 && port <= FlagChecks.MAX_PORT);
                });
    }

    /// Decides on `--advertise-address`, before the remembered flags are added. A machine that
    /// listens on all addresses keeps its own whatever its routes are, and one that has moved
    /// forgets it.
    ///
    /// @param kept the IP address at which the others know this machine, if it still has it
    public void chooseAddress(SavedFlags remembered, Optional<String> kept) {
        List<String> before = remembered.own().getOrDefault(BIND, List.of(""));
        String bound = line.isGiven(BIND) ? line.text(BIND) : before.getLast();
        boolean all = Set.of("0.0.0.0", "::").contains(bound);
        if (all && kept.isPresent()) {
            line.assume(ADVERTISE, List.of(kept.get()));
        } else if (isMoved() && (all || !bound.equals(before.getLast()))) {
            line.assume(ADVERTISE, List.of(""));
        }
    }
}
