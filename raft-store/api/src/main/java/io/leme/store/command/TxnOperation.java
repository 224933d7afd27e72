package io.leme.store.command;

/// An operation in a branch of a transaction.
public sealed interface TxnOperation permits Range, Put, DeleteRange, Transaction {}
