/// The gateway as an etcd: a namespace is compared with a real one, and used by etcd's own clients.
@NullMarked
package io.leme.launcher.process.etcd;

import org.jspecify.annotations.NullMarked;
