/// The settings of a member: etcd's flags, environment variables and configuration file.
///
/// Terms: *cluster settings* must be equal on all members and are compared by a fingerprint;
/// *member settings* may differ. *Problems* are all errors in the settings; they are reported
/// together, so that a user can fix them at once. A flag overrides its environment variable, and
/// both override the default, which is etcd's.
///
/// Every value that etcd accepts is accepted: it takes effect, or a warning says that it does not.
///
/// An instance of [io.leme.store.config.StoreSettings] is always consistent.
@NullMarked
package io.leme.store.config;

import org.jspecify.annotations.NullMarked;
