# shellcheck shell=bash
# Leme as `leme dist` packs it: everything is there, and nothing is written into its folder.
# One of two layouts, beside checkout.sh. A layout defines `prepare`, `class_path_of`, `cache_of`,
# `native_folder`, `has_cache`, `version`, `layout_usage` and `before_command`.

JAVA_HOME=$home/runtime
export JAVA_HOME

layout_usage() { :; }

before_command() { :; }

version() {
  printf '%s' "$(<"$home/lib/version")"
}

# All commands have the same class path, whose order the AOT caches were made with.
class_path_of() {
  local jar path=
  while IFS= read -r jar; do
    path+=${path:+:}$home/lib/$jar
  done <"$home/lib/classpath"
  printf '%s' "$path"
}

cache_of() {
  printf '%s' "$home/lib/$1${with_nodes:+-nodes}.aot"
}

has_cache() {
  [[ -s $(cache_of "$1") ]]
}

native_folder() {
  printf '%s' "$home/lib/native"
}

prepare() {
  [[ -x $JAVA_HOME/bin/java ]] || die "$JAVA_HOME/bin/java is missing: this release is incomplete"
}
