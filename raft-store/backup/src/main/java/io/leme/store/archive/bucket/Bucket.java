package io.leme.store.archive.bucket;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/// Objects by name, with the guarantees of S3. Names are ASCII, relative to the URL of the archive,
/// and have `/` between their parts. All methods block, and may be called by any thread.
public interface Bucket extends AutoCloseable {
    /// Writes the bytes of an object, whose size is not known in advance. Does not close `target`.
    @FunctionalInterface
    interface Content {
        void writeTo(OutputStream target) throws IOException;
    }

    /// Takes the names of a listing.
    @FunctionalInterface
    interface Visitor {
        /// Returns whether the listing goes on.
        boolean visit(String name) throws IOException;
    }

    /// Creates or replaces an object. It is durable on return, and no reader ever sees a part of
    /// it, also if `content` throws. `content` is called once.
    void put(String name, Content content) throws IOException;

    /// @throws java.nio.file.NoSuchFileException when there is no such object
    InputStream get(String name) throws IOException;

    /// Passes the whole names of the objects below `folder`, at any depth, in any order.
    ///
    /// @param folder ends with `/`
    /// @param after only greater names are passed; empty for all
    void list(String folder, String after, Visitor visitor) throws IOException;

    /// The first parts of all names that have several, without the `/`, in any order.
    List<String> folders() throws IOException;

    /// Deletes those of the objects that exist.
    ///
    /// @param names at most 1,000
    void delete(List<String> names) throws IOException;

    @Override
    void close();
}
