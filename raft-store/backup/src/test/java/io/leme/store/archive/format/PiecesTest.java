package io.leme.store.archive.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.archive.bucket.FaultyBucket;
import io.leme.store.consensus.CommittedEntry;
import io.leme.store.consensus.LogPosition;
import io.leme.store.storage.files.TarWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The golden files are pieces of version 1. They must stay readable, so they are never written
/// again.
final class PiecesTest {
    private static final Timeline TIMELINE =
            Timeline.beginningAt(Instant.parse("2026-01-02T14:05:00Z"), 0xbfa9c1d2);
    private static final BaseName BASE = new BaseName(TIMELINE, 99_999, 7, 1_767_362_701_043L);
    private static final SegmentName SEGMENT = new SegmentName(TIMELINE, 100_000, 100_001, 4);
    private static final LogSegment ENTRIES =
            new LogSegment(
                    new LogPosition(2, 99_999),
                    List.of(
                            new CommittedEntry(new LogPosition(3, 100_000), ByteBuffer.allocate(0)),
                            new CommittedEntry(
                                    new LogPosition(3, 100_001), UTF_8.encode("envelopes"))));
    private static final Head HEAD =
            new Head(
                    new HeadName(TIMELINE, 4),
                    0xc1,
                    ENTRIES.end(),
                    1_767_362_709_000L,
                    List.of(BASE),
                    List.of(new Head.Gap(5, 6, 7, 8)));
    private static final Map<String, String> GOLDEN =
            Map.of(
                    "base", "20260102T140500Z-bfa9c1d2/bases/0000000000099999-7-1767362701043.base",
                    "segment",
                            "20260102T140500Z-bfa9c1d2/segments/00000000001/"
                                    + "0000000000100001-100000-4.segment",
                    "head", "20260102T140500Z-bfa9c1d2/heads/0000000000000000004.head");

    @TempDir private Path directory;
    private final FaultyBucket bucket = new FaultyBucket();
    private final Pieces pieces = new Pieces(bucket, PieceCipher.NONE);
    private final Catalog catalog = new Catalog(bucket);

    @Test
    void goldenPiecesAreListedAndRead() throws IOException {
        for (String kind : GOLDEN.keySet()) {
            bucket.objects.put(GOLDEN.get(kind), golden(kind));
        }
        for (String stranger : List.of("notes/a", TIMELINE + "/bases/a.base", SEGMENT + ".copy")) {
            bucket.objects.put(stranger, new byte[0]);
        }

        assertThat(catalog.timelines()).containsExactly(TIMELINE);
        assertThat(catalog.bases(TIMELINE)).containsExactly(BASE);
        assertThat(catalog.heads(TIMELINE)).containsExactly(HEAD.name());
        assertThat(segmentsAfter(100_000)).containsExactly(SEGMENT);
        assertThat(segmentsAfter(100_001)).isEmpty();
        assertThat(pieces.readHead(HEAD.name())).isEqualTo(HEAD);
        assertThat(pieces.readSegment(SEGMENT)).isEqualTo(ENTRIES);
        assertThat(pieces.unpackBase(BASE, directory)).isEqualTo(ENTRIES.previous());
        assertThat(directory.resolve("CURRENT")).hasContent("state");
    }

    @Test
    void theAnnexOfAHeadFollowsTheGoldenContentAndIsFrozen() throws IOException {
        var annex =
                new HeadAnnex(
                        List.of(1L),
                        List.of(new ClockRun(2, 3, 4, 5, true)),
                        Map.of(new Timeline(6), 7L));
        var head =
                new Head(
                        HEAD.name(),
                        HEAD.clusterId(),
                        HEAD.end(),
                        HEAD.completeMillis(),
                        HEAD.bases(),
                        HEAD.gaps(),
                        annex);
        String name = GOLDEN.get("head");

        pieces.writeHead(head);

        assertThat(pieces.readHead(HEAD.name())).isEqualTo(head);
        assertThat(HexFormat.of().formatHex(expanded(name, bucket.objects.get(name))))
                .isEqualTo(
                        HexFormat.of().formatHex(expanded(name, golden("head")))
                                + "01%016x00000001%016x%016x%016x%016x0100000001%016x%016x"
                                        .formatted(1, 2, 3, 4, 5, 6, 7));
    }

    @Test
    void pausesDoNotLetAHeadGrowWithoutBound() {
        var runs = new ClockRuns(List.of(), () -> false);
        for (long minute = 0; minute < 2 * ClockRuns.MAX_RUNS; minute++) {
            runs.addReading(0, minute * 60_000);
        }

        assertThat(runs.list()).hasSize(ClockRuns.MAX_RUNS);
        assertThat(runs.list().getFirst().fromMillis()).isZero();
    }

    @Test
    void aSoundBaseIsNotBlamedForADirectoryThatCannotBeWritten() throws IOException {
        Path file = Files.writeString(directory.resolve("CURRENT"), "state");
        pieces.writeBase(BASE, 2, new TarWriter(directory)::writeTo);

        assertThatThrownBy(() -> pieces.unpackBase(BASE, file))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageStartingWith("cannot unpack " + BASE + " into " + file);
    }

    /// Another release of Zstandard may compress the same content differently.
    @Test
    void piecesAreWrittenWithTheGoldenNamesHeadersAndContent() throws IOException {
        Files.writeString(directory.resolve("CURRENT"), "state");
        pieces.writeBase(BASE, 2, new TarWriter(directory)::writeTo);
        pieces.writeSegment(TIMELINE, 4, ENTRIES);
        pieces.writeHead(HEAD);

        assertThat(bucket.objects).containsOnlyKeys(GOLDEN.values());
        for (String kind : GOLDEN.keySet()) {
            String name = GOLDEN.get(kind);
            assertThat(expanded(name, bucket.objects.get(name)))
                    .isEqualTo(expanded(name, golden(kind)));
        }
    }

    @Test
    void aSegmentOfAHeavyLoadIsStillCompressedAndReadBack() throws IOException {
        ByteBuffer envelopes = UTF_8.encode("envelope".repeat(1 << 19));
        var heavy =
                new LogSegment(
                        ENTRIES.previous(),
                        List.of(
                                ENTRIES.entries().getFirst(),
                                new CommittedEntry(ENTRIES.end(), envelopes)));

        long size = pieces.writeSegment(TIMELINE, 4, heavy);

        assertThat(size).isLessThan(heavy.bytes() / 2);
        assertThat(pieces.readSegment(SEGMENT)).isEqualTo(heavy);
    }

    @Test
    void everyChangedByteAndEveryCutIsNamedAsDamage() throws IOException {
        byte[] piece = golden("segment");
        for (int at = 0; at < piece.length; at++) {
            byte[] changed = piece.clone();
            changed[at] ^= 0x41;
            for (byte[] damaged : List.of(changed, Arrays.copyOf(piece, at))) {
                bucket.objects.put(SEGMENT.toString(), damaged);
                assertThatThrownBy(() -> pieces.readSegment(SEGMENT))
                        .isInstanceOf(BadPieceException.class)
                        .hasMessage(SEGMENT + " is damaged: its checksum does not match");
            }
        }
    }

    @Test
    void aPieceThatIsMissingOrRenamedIsNamed() throws IOException {
        var other = new SegmentName(new Timeline(1), 100_000, 100_001, 4);
        bucket.objects.put(other.toString(), golden("segment"));

        assertThatThrownBy(() -> pieces.readSegment(SEGMENT)).hasMessage(SEGMENT + " is missing");
        assertThatThrownBy(() -> pieces.readSegment(other))
                .hasMessage(other + " cannot be read: it was written as " + SEGMENT);
    }

    @Test
    void aConnectionThatBreaksIsNoDamage() throws IOException {
        var reset = new IOException("connection reset");
        InputStream broken =
                new SequenceInputStream(
                        new ByteArrayInputStream(golden("head"), 0, 110),
                        new InputStream() {
                            @Override
                            public int read() throws IOException {
                                throw reset;
                            }

                            @Override
                            public int read(byte[] target, int offset, int length)
                                    throws IOException {
                                throw reset;
                            }
                        });

        assertThatThrownBy(() ->
                        new PieceCodec(PieceCipher.NONE)
                                .read(GOLDEN.get("head"), broken, DataInputStream::readLong))
                .isSameAs(reset);
    }

    private List<SegmentName> segmentsAfter(long index) throws IOException {
        List<SegmentName> names = new ArrayList<>();
        catalog.segmentsAfter(TIMELINE, index, names::add);
        return names;
    }

    private static byte[] expanded(String name, byte[] piece) throws IOException {
        int header = 13 + name.length();
        var whole = new ByteArrayOutputStream();
        whole.write(piece, 0, header);
        try (var content =
                Zstandard.expand(
                        new ByteArrayInputStream(piece, header, piece.length - header - 32))) {
            content.transferTo(whole);
        }
        return whole.toByteArray();
    }

    private static byte[] golden(String kind) throws IOException {
        try (InputStream file =
                PiecesTest.class.getResourceAsStream("/golden/archive/" + kind + ".hex")) {
            return HexFormat.of()
                    .parseHex(new String(file.readAllBytes(), UTF_8).replace("\n", ""));
        }
    }
}
