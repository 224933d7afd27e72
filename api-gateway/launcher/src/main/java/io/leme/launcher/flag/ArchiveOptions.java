package io.leme.launcher.flag;

import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import java.util.List;

/// The options of `leme up` for the archive. They go to the store, which checks them.
final class ArchiveOptions {
    static final List<Option> ALL =
            List.of(
                    new Option(
                            "--archive-url",
                            "URL",
                            "Archive every change, so that any moment can be restored:"
                                    + " to a folder, file:///PATH or s3://BUCKET/PREFIX."),
                    new Option(
                            "--archive-retention",
                            "DURATION",
                            "How far back moments can be restored; 0 is for ever (default: 7d)."),
                    new Option(
                            "--archive-base-interval",
                            "DURATION",
                            "Time between two copies of the whole state in the archive"
                                    + " (default: 6h)."),
                    new Option("--archive-key-file", "FILE", "Keys that encrypt the archive."));

    private ArchiveOptions() {}

    /// Those that are given, as flags of `leme store`.
    static List<String> storeFlags(OptionValues values) {
        return ALL.stream()
                .filter(values::isGiven)
                .map(option -> option.name() + "=" + values.text(option))
                .toList();
    }
}
