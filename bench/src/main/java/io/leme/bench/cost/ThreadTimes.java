package io.leme.bench.cost;

import io.leme.testbed.cluster.ProcFiles;
import io.leme.testbed.cluster.SystemCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/// The processor times of the threads of some JVMs, by the ids that Linux has for them.
record ThreadTimes(Map<String, NamedTime> threads) {
    private static final Pattern DUMPED = Pattern.compile("(?m)^\"(.*)\" .* nid=(\\d+) ");

    record NamedTime(String name, long nanos) {}

    /// Reads the times with the names that Linux has, which it cuts to 15 characters.
    static ThreadTimes read(List<Long> processIds) {
        Map<String, NamedTime> threads = new HashMap<>();
        for (long id : processIds) {
            for (Path task : ProcFiles.list(id + "/task")) {
                String times = ProcFiles.read(task + "/schedstat");
                if (!times.isEmpty()) {
                    threads.put(
                            String.valueOf(task.getFileName()),
                            new NamedTime(
                                    ProcFiles.read(task + "/comm").strip(),
                                    Long.parseLong(times.split(" ")[0])));
                }
            }
        }
        return new ThreadTimes(threads);
    }

    /// The thread dumps of JVMs, which have the whole names. Those of Ratis differ only at the end.
    static String dumps(List<Long> processIds) throws IOException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        var dumps = new StringBuilder();
        for (long id : processIds) {
            String dump = SystemCommand.output(jcmd, Long.toString(id), "Thread.print");
            if (!DUMPED.matcher(dump).find()) {
                throw new IOException(jcmd + " cannot list the threads of process " + id);
            }
            dumps.append(dump);
        }
        return dumps.toString();
    }

    ThreadTimes namedAsIn(String dumps) {
        Map<String, NamedTime> named = new HashMap<>(threads);
        DUMPED.matcher(dumps)
                .results()
                .forEach(line ->
                        named.computeIfPresent(
                                line.group(2),
                                (_, time) -> new NamedTime(line.group(1), time.nanos())));
        return new ThreadTimes(named);
    }

    ThreadTimes since(ThreadTimes before) {
        Map<String, NamedTime> spent = new HashMap<>(threads);
        before.threads.forEach((id, then) ->
                spent.computeIfPresent(
                        id, (_, now) -> new NamedTime(now.name(), now.nanos() - then.nanos())));
        return new ThreadTimes(spent);
    }

    LongStream nanos(Pattern names) {
        return threads.values().stream()
                .filter(thread -> names.matcher(thread.name()).matches())
                .mapToLong(NamedTime::nanos);
    }
}
