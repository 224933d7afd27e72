package io.leme.store.archive.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.archive.bucket.FolderBucket;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.HeadName;
import io.leme.store.archive.format.PieceCipher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ArchiveVerifierTest {
    private static final String ALL = span(1, "00.500", 25, "15.000");

    @TempDir private Path scratch;
    @TempDir private Path folder;
    private SampleArchive sample;

    @BeforeEach
    void write() throws IOException {
        sample = new SampleArchive(new FolderBucket(folder), PieceCipher.NONE, scratch, 1);
    }

    @Test
    void aWholeArchiveHasOneSpanAlsoWithOverlappingSegments() throws IOException {
        sample.writeSegment(2, 7, 1);
        Files.delete(folder.resolve(sample.segment(9)));
        sample.writeSegment(9, 12, 1);

        var report = verify();

        assertThat(report.problems()).isEmpty();
        assertThat(report.restorable()).containsExactly(ALL);
        assertThat(report.comparedBases()).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    void eachBadPieceIsNamed(Damage damage) throws IOException {
        List<String> struck =
                List.of(sample.segment(3), sample.base(2), sample.segment(11), sample.head());
        for (String piece : damage == Damage.REMOVED ? struck.subList(0, 3) : struck) {
            damage.strike(folder.resolve(piece), folder.resolve(sample.segment(1)));
        }

        var report = verify();

        if (damage == Damage.REMOVED) {
            assertThat(report.problems())
                    .containsExactly(
                            sample.timeline + "/segments/ lacks the log entries 3 to 4",
                            sample.base(2) + " is missing",
                            sample.timeline + "/segments/ lacks the log entries 11 to 12");
        } else {
            assertThat(report.problems())
                    .zipSatisfy(
                            struck,
                            (problem, piece) ->
                                    assertThat(problem).startsWith(piece).contains(damage.words));
        }
        assertThat(report.restorable())
                .containsExactly(span(1, "00.500", 5, "02.000"), span(11, "05.500", 21, "10.000"));
    }

    @Test
    void theFirstBaseAndTheHeadAreMissed() throws IOException {
        Files.delete(folder.resolve(sample.base(0)));
        assertThat(verify().problems()).containsExactly(sample.base(0) + " is missing");

        sample.writeHead(1);
        Files.delete(folder.resolve(sample.head()));
        assertThat(verify().problems()).contains(sample.head() + " is missing");

        Files.delete(folder.resolve(new HeadName(sample.timeline, 1).toString()));
        assertThat(verify().problems()).containsExactly(sample.timeline + "/heads/ has no head");
    }

    @Test
    void soundPiecesOfAnotherHistoryDoNotLeadToTheNextBase() throws IOException {
        var other =
                new SampleArchive(
                        new FolderBucket(scratch.resolve("other")), PieceCipher.NONE, scratch, 2);
        sample.log.set(3, other.log.get(3));
        sample.writeSegment(3, 4, 2);

        assertThat(verify().problems())
                .singleElement()
                .asString()
                .startsWith(sample.base(1) + " differs from the state that " + sample.base(0));
    }

    @Test
    void aRecordedGapIsToldFromMissingSegments() throws IOException {
        Files.delete(folder.resolve(sample.segment(7)));
        sample.writeHead(3, new Head.Gap(7, 8, 6200, 8500));

        var report = verify();

        assertThat(report.problems()).singleElement().asString().contains("has a gap", "7 to 8");
        assertThat(report.restorable())
                .containsExactly(span(1, "00.500", 13, "06.200"), span(17, "08.500", 25, "15.000"));
    }

    @Test
    void piecesBeforeTheRetentionAreNotMissed() throws IOException {
        Files.delete(folder.resolve(sample.segment(1)));
        sample.bases.removeFirst();
        sample.writeHead(2);

        assertThat(verify().problems()).isEmpty();
    }

    private ArchiveVerifier.TimelineReport verify() throws IOException {
        return SampleArchive.verify(new FolderBucket(folder), PieceCipher.NONE, scratch).getFirst();
    }

    private static String span(long first, String from, long last, String to) {
        return "from revision %d at 1970-01-01T00:00:%sZ to revision %d at 1970-01-01T00:00:%sZ"
                .formatted(first, from, last, to);
    }
}
