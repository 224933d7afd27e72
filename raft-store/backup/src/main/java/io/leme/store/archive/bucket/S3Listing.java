package io.leme.store.archive.bucket;

import java.io.EOFException;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/// Lists names in ascending order and each once, in whatever order the server has them.
/// Thread-safe.
///
/// The least name may come last, so a *scan* reads all pages. To bound the memory, it keeps only a
/// batch of the least names, and a further scan finds the next batch.
final class S3Listing {
    /// With S3's pages, a batch has 50,000 names and takes about 8 MB.
    private static final int BATCH_PAGES = 50;

    /// Pages in a row without a new name. Some are usual where a bucket has many delete markers.
    private static final int MAX_IDLE_PAGES = 1_000;

    private final S3Calls calls;
    private final S3Location location;
    private final int pageKeys;

    /// Whether a whole scan of more than a batch was in order. Later ones end with their batch.
    private volatile boolean sawOrder;

    /// Whether any names were out of order. `start-after` has no certain meaning then.
    private volatile boolean sawDisorder;

    S3Listing(S3Calls calls, S3Location location, int pageKeys) {
        this.calls = calls;
        this.location = location;
        this.pageKeys = pageKeys;
    }

    void list(String folder, String after, Bucket.Visitor visitor) throws IOException {
        String passed = after;
        NameBatch batch;
        do {
            batch = scan(folder, passed);
            for (String name : batch.names) {
                if (!visitor.visit(name)) {
                    return;
                }
                passed = name;
            }
        } while (batch.overflowed);
    }

    List<String> folders() throws IOException {
        Set<String> folders = new TreeSet<>();
        readPages(
                "",
                request("").delimiter("/"),
                names -> {
                    names.stream()
                            .filter(name -> name.contains("/"))
                            .forEach(name -> folders.add(name.substring(0, name.indexOf('/'))));
                    return true;
                });
        return List.copyOf(folders);
    }

    private NameBatch scan(String folder, String after) throws IOException {
        ListObjectsV2Request.Builder request = request(folder);
        boolean skips = !sawDisorder && after.compareTo(folder) > 0;
        if (skips) {
            request.startAfter(location.prefix() + after);
        }
        var batch = new NameBatch(after);
        readPages(
                folder,
                request,
                names -> {
                    names.forEach(batch::add);
                    return sawDisorder ? !skips : !(sawOrder && batch.overflowed);
                });
        if (batch.overflowed && !sawDisorder) {
            sawOrder = true;
        }
        return skips && sawDisorder ? scan(folder, after) : batch;
    }

    private ListObjectsV2Request.Builder request(String folder) {
        return ListObjectsV2Request.builder()
                .bucket(location.bucket())
                .prefix(location.prefix() + folder)
                .maxKeys(pageKeys);
    }

    /// @param goesOn takes the names of each page
    /// @throws IOException also when the server truncates the list without a usable token
    private void readPages(
            String folder, ListObjectsV2Request.Builder request, Predicate<List<String>> goesOn)
            throws IOException {
        Set<String> tokens = new HashSet<>();
        Set<String> lastNames = new HashSet<>();
        for (int idlePages = 0; idlePages < MAX_IDLE_PAGES; ) {
            ListObjectsV2Response page = calls.call(folder, s3 -> page(s3, request.build()));
            List<String> names = names(folder, page);
            String token = Objects.requireNonNullElse(page.nextContinuationToken(), "");
            boolean truncated = Objects.requireNonNullElse(page.isTruncated(), !token.isEmpty());
            if (!goesOn.test(names) || !truncated) {
                return;
            }
            if (token.isEmpty()) {
                throw incomplete(folder, "gives no continuation token");
            }
            if (!tokens.add(token)) {
                throw incomplete(folder, "repeats a continuation token");
            }
            request.continuationToken(token);
            idlePages = !names.isEmpty() && lastNames.add(names.getLast()) ? 0 : idlePages + 1;
        }
        throw incomplete(folder, "has sent " + MAX_IDLE_PAGES + " pages without a new name");
    }

    /// The SDK would take an answer without a body for an empty list.
    private static ListObjectsV2Response page(S3Client s3, ListObjectsV2Request request)
            throws IOException {
        ListObjectsV2Response page = s3.listObjectsV2(request);
        if (page.sdkHttpResponse().matchingHeaders("Content-Length").contains("0")) {
            throw new EOFException("the answer has no list");
        }
        return page;
    }

    private List<String> names(String folder, ListObjectsV2Response page) {
        return Stream.concat(
                        page.contents().stream().map(S3Object::key),
                        page.commonPrefixes().stream().map(CommonPrefix::prefix))
                .filter(key -> key.startsWith(location.prefix() + folder))
                .map(key -> key.substring(location.prefix().length()))
                .toList();
    }

    private IOException incomplete(String folder, String reason) {
        return new IOException(
                location + folder + ": the list is truncated, and the server " + reason);
    }

    /// The least names of a scan that are greater than `after`.
    private final class NameBatch {
        private final NavigableSet<String> names = new TreeSet<>();
        private final String after;
        private String previous = "";
        private boolean overflowed;

        NameBatch(String after) {
            this.after = after;
        }

        void add(String name) {
            if (name.compareTo(previous) < 0) {
                sawDisorder = true;
            }
            previous = name;
            if (name.compareTo(after) > 0
                    && names.add(name)
                    && names.size() > BATCH_PAGES * pageKeys) {
                names.removeLast();
                overflowed = true;
            }
        }
    }
}
