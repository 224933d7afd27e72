package io.leme.launcher.flag.serving;

import io.leme.gateway.config.ConnectionSettings;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import java.util.List;
import java.util.stream.Stream;

/// The options about the port and its connections.
public final class ConnectionOptions {
    private static final double MAX_GOAWAY_CHANCE = 0.02;

    private static final Option STREAMS =
            new Option(
                    "--http2-max-streams-per-connection",
                    "NUMBER",
                    "0",
                    "Concurrent requests on one connection; 0 is "
                            + ConnectionSettings.STANDARD.maxStreams()
                            + ".");
    private static final Option GOAWAY =
            new Option(
                    "--goaway-chance",
                    "NUMBER",
                    "0",
                    "Share of the requests, up to 0.02, after which a client of HTTP/2"
                            + " connects anew.");
    private static final Option SHARE_PORT =
            Option.ofSwitch(
                    "--permit-port-sharing",
                    "false",
                    "Whether other processes may listen on the port (SO_REUSEPORT).");
    private static final Option SHARE_ADDRESS =
            Option.ofSwitch(
                    "--permit-address-sharing",
                    "false",
                    "Whether the port is bound with SO_REUSEADDR, as it is on Linux anyway.");

    public static final List<Option> ALL =
            Stream.concat(
                            TlsOptions.ALL.stream(),
                            Stream.of(STREAMS, GOAWAY, SHARE_PORT, SHARE_ADDRESS))
                    .toList();

    private ConnectionOptions() {}

    public static ConnectionSettings settings(
            OptionValues values, List<String> problems, List<String> notices) {
        int streams = values.count(STREAMS);
        return new ConnectionSettings(
                TlsOptions.policy(values, problems, notices),
                TlsOptions.sniCertificates(values, problems),
                streams == 0 ? ConnectionSettings.STANDARD.maxStreams() : streams,
                goawayChance(values, problems),
                values.isOn(SHARE_PORT),
                values.isOn(SHARE_ADDRESS));
    }

    private static double goawayChance(OptionValues values, List<String> problems) {
        try {
            double chance = Double.parseDouble(values.text(GOAWAY));
            if (chance >= 0 && chance <= MAX_GOAWAY_CHANCE) {
                return chance;
            }
            problems.add(GOAWAY.name() + " can not be less than 0 or greater than 0.02");
        } catch (NumberFormatException _) {
            problems.add(GOAWAY.name() + ": " + values.text(GOAWAY) + " is not a number");
        }
        return 0;
    }
}
