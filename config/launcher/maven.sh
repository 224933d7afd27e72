# shellcheck shell=bash
# `leme dist --install`: a release as a Maven artifact. `leme-test` finds it on the class path of
# tests, and unpacks it.

# install_release FOLDER NAME PLATFORM
install_release() {
  local classifier jar
  # As the Maven extension os-maven-plugin names platforms.
  classifier=${3/macos/osx}
  classifier=${classifier/aarch64/aarch_64}
  jar=$1/leme-server-$(version)-$classifier.jar
  make_jar "$1" "$2" "$3" "$jar"
  (cd "$home" && ./mvnw -q -N install:install-file "-Dfile=$jar" -DgroupId=io.leme \
    -DartifactId=leme-server "-Dversion=$(version)" -Dpackaging=jar "-Dclassifier=$classifier") >&2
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
