package io.leme.store.mvcc;

/// Opens views of the latest applied state.
@FunctionalInterface
public interface ReadViewSource {
    /// Opens a view of the latest state. The caller closes it.
    ReadView open();
}
