# shellcheck shell=bash
# `leme dist`: packs the built Leme with a Java runtime.

. "$parts/completion.sh"
. "$parts/maven.sh"

# The modules of the JDK that Leme uses, and those with which a running server is looked into (jcmd,
# Flight Recorder).
runtime_modules=java.base,java.instrument,java.logging,java.management,java.naming,java.net.http,java.xml
runtime_modules+=,jdk.jcmd,jdk.jfr,jdk.management,jdk.management.agent,jdk.naming.dns,jdk.net,jdk.unsupported,jdk.zipfs

# The time of all files, as the build gives it to what it packs.
release_time=$(sed -n 's:.*<project.build.outputTimestamp>\(.*\)</.*:\1:p' "$home/pom.xml")

release_usage() {
  cat <<'TEXT'
Usage: leme dist [OPTION]...
Packs a release into one archive: the commands, a Java runtime, and what makes starts fast. It runs
on machines with the same system and processor type as this one, for any user and from any folder.

      --output=DIR     Folder for the archive (default: target/dist in the source tree).
      --install        Also put the release into the local Maven repository, where the tests of
                       other projects get it from, as io.leme:leme-server.
      --platform=NAME  Pack for another kind of machine: linux-x86_64, linux-aarch64, macos-x86_64 or
                       macos-aarch64. Needs --runtime. Starts are slower, because the caches that make
                       them fast can only be made on that kind of machine.
      --runtime=DIR    A Java 25 runtime for that platform.
  -h, --help           Print this text.
TEXT
}

make_release() {
  local output=$home/target/dist target runtime='' install=no name
  target=$(platform)
  while (($# > 0)); do
    case $1 in
      --output | --platform | --runtime)
        (($# > 1)) || die "$1 needs a value"
        set -- "$1=$2" "${@:3}"
        continue
        ;;
      --output=*) output=${1#*=} ;;
      --platform=*) target=${1#*=} ;;
      --runtime=*) runtime=${1#*=} ;;
      --install) install=yes ;;
      -h | --help)
        release_usage
        return
        ;;
      *) die "dist: unknown option or word: $1; 'leme dist --help' lists the options" ;;
    esac
    shift
  done
  check_target "$target" "$runtime"
  find_jdk
  ensure_built
  name=leme-$(version)-$target
  mkdir -p "$output"
  output=$(cd "$output" && pwd -P)
  make_tree "$output" "$name" "$target" "$runtime"
  pack "$output" "$name"
  say "made $output/$name.tar.xz ($(du -m "$output/$name.tar.xz" | cut -f1) MB)"
  [[ $install == no ]] || install_release "$output" "$name" "$target"
}

# make_tree FOLDER NAME PLATFORM RUNTIME: the files of a release. An empty RUNTIME is made of the JDK.
make_tree() {
  local output=$1 name=$2 target=$3 runtime=$4 tree=$1/$2
  rm -rf "$tree"
  mkdir -p "$tree/bin" "$tree/lib/launcher" "$tree/lib/native"
  say "packing $name ..."
  copy_launcher "$tree"
  copy_libraries "$tree" "$target"
  if [[ -n $runtime ]]; then
    cp -RL "$runtime" "$tree/runtime"
  else
    make_runtime "$tree/runtime"
  fi
  write_completion "$tree"
  settle_times "$tree"
  if [[ ${LEME_AOT:-on} != off && $target == "$(platform)" ]]; then
    (make_caches "$tree" "$output")
  fi
}

# check_target PLATFORM RUNTIME: a wrong runtime would only be noticed where it does not start.
check_target() {
  local module modules missing=
  case $1 in
    linux-x86_64 | linux-aarch64 | linux-musl-x86_64 | linux-musl-aarch64 | macos-x86_64 | macos-aarch64) ;;
    *) die "there is no release for the platform '$1'; 'leme dist --help' lists them" ;;
  esac
  if [[ -z $2 ]]; then
    [[ $1 == "$(platform)" ]] || die "a release for $1 needs --runtime, a Java 25 runtime for it"
    return
  fi
  if [[ ! -e $2/bin/java ]] || ! grep -q '^JAVA_VERSION="25[."+-]' "$2/release" 2>/dev/null; then
    die "$2 is not a Java 25 runtime: bin/java or release is missing, or of another version"
  fi
  modules=$(sed -n 's/^MODULES="\(.*\)"/ \1 /p' "$2/release")
  for module in ${runtime_modules//,/ }; do
    [[ $modules == *" $module "* ]] || missing+=" $module"
  done
  [[ -z $missing ]] || say "the runtime lacks modules that some functions need:$missing"
}

# The system and the processor type, as the names of archives have them.
platform() {
  local system machine
  system=$(uname -s | tr '[:upper:]' '[:lower:]')
  machine=$(uname -m)
  case $system in
    darwin) system=macos ;;
    linux) ! is_musl || system=linux-musl ;;
  esac
  [[ $machine != arm64 ]] || machine=aarch64
  printf '%s-%s' "$system" "$machine"
}

is_musl() {
  [[ $(ldd --version 2>&1 || true) == *musl* ]]
}

copy_launcher() {
  cp "$home/leme" "$1/bin/leme"
  ln -s leme "$1/bin/kubectl-leme"
  cp "$parts"/{environment,installed,jvm,memory}.sh "$parts"/*.options "$1/lib/launcher/"
  cp -R "$home/config/release/." "$1/"
  cp "$home/LICENSE" "$1/LICENSE"
  version >"$1/lib/version"
}

# BouncyCastle comes as one library without signatures, which the class path names already.
copy_libraries() {
  "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 "$parts/ReleaseLibraries.java" \
    "$1" "$2" "$(class_path_of bench | sed -E 's!:[^:]*/bc[a-z]+-jdk18on-[^:]*!!g')"
}

make_runtime() {
  "$JAVA_HOME/bin/jlink" --add-modules "$runtime_modules" --output "$1" \
    --strip-debug --no-man-pages --no-header-files
}

# All files get the same time, so that the same sources make the same archive. It has to be done
# before the caches are made, because the JVM refuses them for files of another time.
settle_times() {
  find "$1" -exec touch -h -d "$release_time" {} +
}

# Runs the release itself: its caches fit its own files alone.
make_caches() {
  say "preparing faster starts ..."
  hide_server_settings
  home=$1
  . "$parts/installed.sh"
  local module
  for module in raft-store api-gateway; do
    train "$module" "$2" || die "the AOT cache of $module could not be made; LEME_AOT=off packs without"
  done
  with_nodes=yes train api-gateway "$2" \
    || die "the AOT cache for nodes could not be made; LEME_AOT=off packs without"
  touch -d "$release_time" "$home"/lib "$home"/lib/*.aot
}

pack() {
  local options=(--create --xz --file "$1/$2.tar.xz" --directory "$1")
  if tar --version 2>/dev/null | grep -q GNU; then
    options+=(--sort=name --owner=0 --group=0 --numeric-owner)
  fi
  # macOS has no program xz, but its tar compresses by itself.
  XZ_OPT='-2 -T0' tar "${options[@]}" "$2"
}
