package io.leme.store.archive.restore;

import static io.leme.store.apply.StateUnderTest.put;

import io.leme.store.apply.Applier;
import io.leme.store.apply.ApplyObserver;
import io.leme.store.archive.bucket.Bucket;
import io.leme.store.archive.format.BaseName;
import io.leme.store.archive.format.Head;
import io.leme.store.archive.format.HeadAnnex;
import io.leme.store.archive.format.HeadName;
import io.leme.store.archive.format.LogSegment;
import io.leme.store.archive.format.PieceCipher;
import io.leme.store.archive.format.Pieces;
import io.leme.store.archive.format.SegmentName;
import io.leme.store.archive.format.Timeline;
import io.leme.store.base.ManualTicker;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Compact;
import io.leme.store.command.Envelope;
import io.leme.store.command.GrantLease;
import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.consensus.CommittedEntry;
import io.leme.store.consensus.LogPosition;
import io.leme.store.mvcc.hash.StateHash;
import io.leme.store.storage.HeapBackend;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.files.TarWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// An archive with known moments, written piece by piece from a state on the heap.
///
/// Entry N, from 1 to 12, has the time N * 1000 and two envelopes, which make the revisions 2N and
/// 2N + 1 with other commands in between. Each segment has two entries. Bases are at the entries 0,
/// 5 and 8, half a second later, and the head is complete at 15,000.
public final class SampleArchive {
    static final int ENTRIES = 12;
    static final long COMPLETE_MILLIS = 15_000;
    private static final long TERM = 2;

    final Timeline timeline;
    final Pieces pieces;
    final List<BaseName> bases = new ArrayList<>();
    final List<CommittedEntry> log = new ArrayList<>();

    /// The hash of the state after each entry.
    final List<StateHash> hashes = new ArrayList<>();

    /// @param variant gives another timeline with other values
    public SampleArchive(Bucket bucket, PieceCipher cipher, Path scratch, int variant)
            throws IOException {
        timeline = new Timeline(variant);
        pieces = new Pieces(bucket, cipher);
        Path root = Files.createTempDirectory(scratch, "source");
        try (var state =
                new Applier(root.resolve("state"), HeapBackend::open, ApplyObserver.NONE)) {
            for (int index = 0; index <= ENTRIES; index++) {
                log.add(entry(index, "variant " + variant));
                log.getLast().applyTo(state);
                hashes.add(state.stateHash());
                if (index == 0 || index == 5 || index == 8) {
                    Path copy = root.resolve("base-" + index);
                    state.checkpoint(copy);
                    bases.add(new BaseName(timeline, index, state.revision(), index * 1000L + 500));
                    pieces.writeBase(bases.getLast(), TERM, new TarWriter(copy)::writeTo);
                }
            }
        }
        for (int first = 1; first < ENTRIES; first += 2) {
            writeSegment(first, first + 1, TERM);
        }
        writeHead(TERM);
    }

    private static CommittedEntry entry(int index, String value) {
        var bytes = new ByteArrayOutputStream();
        if (index == 0) {
            var raise = new RaiseFormat(StateFormat.STAMPS, List.of());
            bytes.writeBytes(EnvelopeCodec.encode(new Envelope(1, 0, List.of(raise))));
        } else {
            long time = index * 1000L;
            Command refused = put("refused", value, 99);
            bytes.writeBytes(
                    envelope(
                            time - 300,
                            new GrantLease(index, 60),
                            refused,
                            put("leased", value, index)));
            Command last = index % 2 == 0 ? new RevokeLease(index) : put("key-" + index, value);
            bytes.writeBytes(envelope(time, new Compact(2L * index), last));
        }
        return new CommittedEntry(
                new LogPosition(TERM, index), ByteBuffer.wrap(bytes.toByteArray()));
    }

    private static byte[] envelope(long time, Command... commands) {
        return EnvelopeCodec.encode(
                new Envelope(
                        1,
                        time,
                        time,
                        List.of(commands),
                        Collections.nCopies(commands.length, CommandAuthor.NONE)));
    }

    void writeSegment(int first, int last, long writerTerm) throws IOException {
        pieces.writeSegment(
                timeline,
                writerTerm,
                new LogSegment(log.get(first - 1).position(), log.subList(first, last + 1)));
    }

    void writeHead(long term, Head.Gap... gaps) throws IOException {
        pieces.writeHead(
                new Head(
                        new HeadName(timeline, term),
                        1,
                        log.getLast().position(),
                        COMPLETE_MILLIS,
                        bases,
                        List.of(gaps)));
    }

    /// Adds an entry after the head, in a segment of its own.
    void append(long time, Command command) throws IOException {
        append(time, command, CommandAuthor.NONE);
    }

    void append(long time, Command command, CommandAuthor author) throws IOException {
        var envelope = new Envelope(1, time, time, List.of(command), List.of(author));
        int index = log.size();
        log.add(
                new CommittedEntry(
                        new LogPosition(TERM, index),
                        ByteBuffer.wrap(EnvelopeCodec.encode(envelope))));
        writeSegment(index, index, TERM);
    }

    /// Records that this timeline began after `earlier` had ended.
    void follow(SampleArchive earlier) throws IOException {
        Head head = pieces.readHead(new HeadName(timeline, TERM));
        var annex =
                new HeadAnnex(
                        Collections.nCopies(bases.size(), 0L),
                        head.clockRuns(),
                        Map.of(earlier.timeline, pieces.fingerprint(earlier.timeline)));
        pieces.writeHead(
                new Head(head.name(), 1, head.end(), COMPLETE_MILLIS, bases, List.of(), annex));
    }

    String segment(int first) {
        return new SegmentName(timeline, first, first + 1, TERM).toString();
    }

    String base(int place) {
        return bases.get(place).toString();
    }

    String head() {
        return new HeadName(timeline, TERM).toString();
    }

    /// Verifies all timelines in a bucket.
    public static List<ArchiveVerifier.TimelineReport> verify(
            Bucket bucket, PieceCipher cipher, Path scratch) throws IOException {
        var archive = new ArchiveReader(bucket, cipher, Optional.empty());
        return new ArchiveVerifier(
                        archive,
                        HeapBackend::open,
                        new RestoreLog(ZoneOffset.UTC, _ -> {}, new ManualTicker()))
                .verify(scratch);
    }
}
