# shellcheck shell=bash
# `leme install` and `leme dist --install`: the libraries and a release as Maven artifacts. `leme-test`
# finds the release on the class path of tests, and unpacks it.

install_usage() {
  cat <<'TEXT'
Usage: leme install [-DNAME=VALUE]...
Puts what other projects depend on into the local Maven repository, in the group io.leme:

  leme-client   the Java client
  leme-test     the extension for JUnit
  leme-server   the server that leme-test starts, with a Java runtime for this kind of machine
  leme-bom      one version for the libraries

  -DNAME=VALUE  Set a property of Maven for the installation, such as -Dmaven.repo.local=/srv/m2.
  -h, --help    Print this text.

With LEME_AOT=off it takes less time, and the server starts more slowly.
TEXT
}

install_all() {
  local word module output=$home/target/install target name
  for word in "$@"; do
    case $word in
      -h | --help) install_usage && return ;;
      -D?*) ;;
      *) die "install: unknown option or word: $word; 'leme install --help' lists the options" ;;
    esac
  done
  target=$(platform)
  check_target "$target" ''
  find_jdk
  ensure_built
  for module in wire:leme-wire java:leme-client-core shaded:leme-client test:leme-test bom:leme-bom; do
    install_library "$home/client/${module%:*}/target" "${module#*:}" "$@"
  done
  name=leme-$(version)-$target
  make_tree "$output" "$name" "$target" ''
  install_release "$output" "$name" "$target" "$@"
  rm -rf "$output"
}

# install_library FOLDER ARTIFACT [OPTION]...: takes the built files, because Maven's phase `install`
# would build again, and install the servers' modules too.
install_library() {
  local pom=$1/.flattened-pom.xml file
  file=$1/$2-$(version).jar
  [[ $2 != leme-bom ]] || file=$pom
  install_file "-Dfile=$file" "-DpomFile=$pom" "${@:3}"
  say "installed io.leme:$2:$(version)"
}

install_file() {
  (exec_maven -q -N install:install-file "$@") >&2
}

# install_release FOLDER NAME PLATFORM [OPTION]...
install_release() {
  local classifier jar
  # As the Maven extension os-maven-plugin names platforms.
  classifier=${3/macos/osx}
  classifier=${classifier/aarch64/aarch_64}
  jar=$1/leme-server-$(version)-$classifier.jar
  make_jar "$1" "$2" "$3" "$jar"
  install_file "-Dfile=$jar" -DgroupId=io.leme -DartifactId=leme-server "-Dversion=$(version)" \
    -Dpackaging=jar "-Dclassifier=$classifier" "${@:4}"
  say "installed io.leme:leme-server:$(version):$classifier ($(du -m "$jar" | cut -f1) MB)"
}

# make_jar FOLDER NAME PLATFORM JAR: the files of a release, and what a jar can't say of them. A link
# becomes a copy.
make_jar() {
  local index digest
  index=$(mktemp -d "$1/leme-index.XXXXXX")
  mkdir -p "$index/META-INF/leme-server"
  digest=$(cd "$1" && find "$2" -type f -exec cksum {} + | sort | cksum | cut -d ' ' -f 1)
  {
    printf 'folder=%s\ndigest=%s\ntime=%s\n' "$2" "$digest" "$release_time"
    printf 'executables=%s\n' "$(cd "$1/$2" && find -L . -type f -perm -u+x | sed 's:^\./::' | sort | tr '\n' ' ')"
  } >"$index/META-INF/leme-server/$3.properties"
  "$JAVA_HOME/bin/jar" --create --no-manifest --file "$4" --date "$release_time" \
    -C "$index" META-INF -C "$1" "$2"
  rm -rf "$index"
}
