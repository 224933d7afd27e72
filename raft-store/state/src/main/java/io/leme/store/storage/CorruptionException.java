package io.leme.store.storage;

/// A file of a backend fails its checksum, is cut short or is missing. The backend may be a copy,
/// so this alone does not mean that the member is damaged.
public final class CorruptionException extends StorageException {
    private static final long serialVersionUID = 1L;

    public CorruptionException(String message) {
        super(message);
    }
}
