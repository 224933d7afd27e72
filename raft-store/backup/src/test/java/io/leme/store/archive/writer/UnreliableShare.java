package io.leme.store.archive.writer;

import io.leme.store.archive.bucket.Bucket;
import io.leme.store.archive.bucket.FaultyBucket;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/// A bucket that lists in random order, throttles, and goes away between any two calls.
final class UnreliableShare implements Bucket {
    private final Random random;
    final FaultyBucket home = new FaultyBucket();

    /// What is seen in its place while it is away.
    private final FaultyBucket mountPoint = new FaultyBucket();

    private long callsUntilAway = Long.MAX_VALUE;
    boolean throttles;
    int deletedBases;

    UnreliableShare(Random random) {
        this.random = random;
    }

    void goAway() {
        callsUntilAway = random.nextInt(8);
    }

    void comeBack() {
        callsUntilAway = Long.MAX_VALUE;
    }

    /// The same objects without failures, for a restore.
    Bucket forReading() {
        var copy = new UnreliableShare(new Random(random.nextLong()));
        copy.home.objects.putAll(home.objects);
        return copy;
    }

    private synchronized Bucket place() throws IOException {
        if (throttles && random.nextInt(6) == 0) {
            throw new IOException("slow down");
        }
        return callsUntilAway-- > 0 ? home : mountPoint;
    }

    @Override
    public void put(String name, Content content) throws IOException {
        place().put(name, content);
        // The answer may be lost.
        place();
    }

    @Override
    public InputStream get(String name) throws IOException {
        return place().get(name);
    }

    @Override
    public void list(String folder, String after, Visitor visitor) throws IOException {
        List<String> names = new ArrayList<>();
        place().list(folder, after, names::add);
        Collections.shuffle(names, random);
        for (String name : names) {
            if (!visitor.visit(name)) {
                return;
            }
        }
    }

    @Override
    public List<String> folders() throws IOException {
        List<String> names = new ArrayList<>(place().folders());
        Collections.shuffle(names, random);
        return names;
    }

    @Override
    public void delete(List<String> names) throws IOException {
        for (String name : names) {
            place().delete(List.of(name));
            deletedBases += name.endsWith(".base") ? 1 : 0;
        }
    }

    @Override
    public void close() {}
}
