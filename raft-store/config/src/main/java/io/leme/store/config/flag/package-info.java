/// etcd's flags, and how their values are read from the command line, the environment and the
/// configuration file.
///
/// A [io.leme.store.config.flag.Flag] has an effect; an [io.leme.store.config.flag.IgnoredFlag] is
/// accepted and reported in the log. Flags are parsed here and not by a library, because etcd has
/// Go's syntax (`-name x`, `--name=x`, switches without a value), and because all problems have to
/// be found in one pass.
///
/// Called by `config`, which turns the values into settings.
@NullMarked
package io.leme.store.config.flag;

import org.jspecify.annotations.NullMarked;
