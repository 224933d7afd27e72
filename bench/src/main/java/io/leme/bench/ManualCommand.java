package io.leme.bench;

import io.leme.bench.command.BenchCommands;
import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.Printable;
import io.leme.store.config.Release;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.report.TextTable;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// `leme bench manual`: runs the commands behind the tables of the manual's page of measurements.
record ManualCommand(CommandLine line) implements BenchCommand {
    private static final String SHORT_ROUNDS = " --duration 3 --ramp 1 ";
    private static final String COMPARE = "compare --etcd etcd=ETCD --tls" + SHORT_ROUNDS;
    private static final String BESIDE_ETCD = COMPARE + "--contenders leme,etcd ";

    /// The tables, in the order of the page. `ETCD` and `APISERVER` stand for the values of flags.
    enum Table {
        LATENCY(
                BESIDE_ETCD
                        + "--warm-up 70 --warm-up-of etcd=5 --scenarios open:2:100:3000,"
                        + "open:2:1000:3000,open:10:500:3000,open:40:500:3000,open:2:200:30000,"
                        + "closed:0:6:1000,closed:2:6:1000,closed:2:24:1000"),
        SATURATION(
                BESIDE_ETCD
                        + "--warm-up 40 --warm-up-of etcd=5 --scenarios "
                        + "put:3:256,watch:3:8:1000,watch-in-turn:3:8:1000"),
        /// Also the plot and the figures of the README.
        KEYS(
                COMPARE
                        + "--contenders gateway,etcd --warm-up 180 --warm-up-of etcd=10 "
                        + "--scenarios open:2:100:3000,open:2:1000:3000,open:10:500:3000,"
                        + "open:40:500:3000,open:2:200:30000,read:2:2000,closed:2:6:1000,"
                        + "closed:0:256:256",
                COMPARE
                        + "--contenders gateway,etcd --warm-up 60 --warm-up-of etcd=5 "
                        + "--scenarios rest-put:3:256,watch:3:8:1000"),
        FAILOVER(
                "verify matrix --faults kill --victims leader",
                "verify matrix --faults kill --victims leader --etcd ETCD"),
        NEIGHBOURS(
                "compare --etcd etcd=ETCD --contenders leme,etcd --duration 8 --ramp 1 "
                        + "--rounds 1 --warm-up 60 --warm-up-of etcd=5 --scenarios beside"),
        STAGES("stages"),
        SERIAL_THREADS("cost"),
        STANDBY(
                "follow --etcd ETCD --round-trip 40ms --duration 20s --warm-up 15s",
                "follow --etcd ETCD --duration 20s --warm-up 15s --fill-mib 1400 "
                        + "--compaction-interval 5m --delete-keys 200000"),
        GATEWAY(
                "gateway --server up APISERVER --scenarios patch,apply --warm-up 30" + SHORT_ROUNDS,
                "gateway --server up APISERVER --scenarios first-small --idle 60 --rounds 1"),
        CONTROL_PLANE("control-plane --rounds 1 --warm-up 60s --duration 15s"),
        HISTORY("history");

        private final String lines;

        Table(String... commands) {
            lines = String.join("\n", commands);
        }
    }

    /// Goes on after a command that fails, so that a long run loses one table at most.
    int run() throws InterruptedException {
        List<Table> named = line.choices("--tables", Table.class);
        System.setProperty(TextTable.MARKDOWN_PROPERTY, "true");
        String etcd = ServerProgram.etcd("etcd", line.text("--etcd")).title();
        System.out.printf("# Measurements%n%nLeme %s, %s; %s%n", Release.build(), etcd, machine());
        int status = 0;
        for (Table table : named.isEmpty() ? List.of(Table.values()) : named) {
            String name = table.name().toLowerCase(Locale.ROOT).replace('_', '-');
            System.out.printf("%n## %s%n", name);
            int number = 0;
            for (List<String> words : commands(table)) {
                System.out.printf("%n```%nleme bench %s%n```%n%n", String.join(" ", words));
                status |= run(words, outputDirectory().resolve(name + "-" + ++number));
            }
        }
        return status;
    }

    List<List<String>> commands(Table table) {
        return table.lines
                .lines()
                .map(text -> Stream.of(text.split(" ")).flatMap(this::fill).toList())
                .toList();
    }

    private Stream<String> fill(String word) {
        return word.equals("APISERVER")
                ? Stream.of("--kubeconfig", "--start-with")
                        .filter(line::isGiven)
                        .map(flag -> flag + "=" + line.text(flag))
                : Stream.of(word.replace("ETCD", line.text("--etcd")));
    }

    private int run(List<String> words, Path results) throws InterruptedException {
        try {
            CommandLine command = CommandLine.parse(BenchCommands.BENCH, words).check();
            command.assume("--temp-dir", List.of(tempDirectory().toString()));
            if (command.declares("--output-dir")) {
                command.assume("--output-dir", List.of(results.toString()));
            }
            return BenchMain.run(command);
        } catch (InterruptedException stopped) {
            throw stopped;
        } catch (Exception failure) {
            System.out.println(Printable.message("! not measured: " + failure.getMessage()));
            return 1;
        }
    }
}
