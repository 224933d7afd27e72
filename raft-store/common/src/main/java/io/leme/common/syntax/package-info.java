/// Go's syntax of command lines, booleans and durations, which etcd and Kubernetes expose.
///
/// Each program knows its own flags and words its own messages. The store, like Go's `flag`, takes
/// a name with one dash too; the gateway, like `pflag`, does not.
@NullMarked
package io.leme.common.syntax;

import org.jspecify.annotations.NullMarked;
