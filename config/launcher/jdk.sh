# shellcheck shell=bash
# Finds a JDK 25, else a later one, else installs one into the user's cache.

jdk_release=25

# release_of FOLDER: puts the feature release of a JDK into `release`, or 0. A runtime is no JDK.
release_of() {
  local line pattern='^JAVA_VERSION="([0-9]+)'
  release=0
  [[ -x $1/bin/java && -x $1/bin/javac && -r $1/release ]] || return 0
  while IFS= read -r line; do
    [[ ! $line =~ $pattern ]] || release=${BASH_REMATCH[1]}
  done <"$1/release"
}

# installed_jdks USER-HOME: the folders that may hold a JDK, one a line.
installed_jdks() {
  local java
  if java=$(command -v java) && java=$(readlink -f "$java" 2>/dev/null); then
    printf '%s\n' "${java%/bin/java}"
  fi
  printf '%s\n' /usr/lib{,64}/jvm/* /opt/*jdk* /opt/java/* \
    "${SDKMAN_DIR:-$1/.sdkman}"/candidates/java/* "$1"/.jdks/* \
    {"$1",}/Library/Java/JavaVirtualMachines/*/Contents/Home \
    {/opt/homebrew,/usr/local}/opt/openjdk*/libexec/openjdk.jdk/Contents/Home
}

# Exports JAVA_HOME. Of JDKs of the same release, the one that JAVA_HOME names wins.
find_jdk() {
  local candidate user_home cache release best='' best_release=9999
  # Without HOME, as service managers start programs, the shell knows the user's home as well.
  user_home=${HOME:-$(unset HOME && printf '%s' ~)}
  cache=${XDG_CACHE_HOME:-$user_home/.cache}/leme/jdk-$jdk_release
  while ((best_release > jdk_release)) && IFS= read -r candidate; do
    [[ -n $candidate ]] || continue
    release_of "$candidate"
    ((release < jdk_release || release >= best_release)) || best=$candidate best_release=$release
  done <<<"${JAVA_HOME:-}"$'\n'"$(installed_jdks "$user_home")"$'\n'"$cache/home"
  if [[ -z $best ]]; then
    best=$cache/home
    if [[ ${LEME_FETCH_JDK:-on} != off ]] && mkdir -p "${cache%/*}" 2>/dev/null; then
      exclusively "$cache.lock" fetch_jdk "$cache"
    fi
    release_of "$best"
    ((release > 0)) || die "no JDK $jdk_release or later was found${JAVA_HOME:+, and JAVA_HOME ($JAVA_HOME) is none}." \
      "Set JAVA_HOME to one, or install one:"$'\n'"  $(jdk_install_command)"
  fi
  export JAVA_HOME=$best
}

# fetch_jdk FOLDER: tries the package managers that need no root for it. Each uses the sources that are
# configured on this machine, and checks what it downloads against the checksums of their index.
# The link FOLDER/home is made last, so that an interrupted installation is never used.
fetch_jdk() {
  local manager jdk release
  release_of "$1/home"
  ((release == 0)) || return 0
  for manager in apt-get micromamba mamba conda; do
    command -v "$manager" >/dev/null || continue
    [[ $manager != apt-get ]] || apt_has_jdk || continue
    say "no JDK $jdk_release was found; fetching OpenJDK with $manager into $1 (LEME_FETCH_JDK=off forbids that)"
    rm -rf "$1"
    if with_progress "fetching the JDK" "$1.log" download_jdk "$manager" "$1"; then
      for jdk in "$1"/lib/jvm "$1"/usr/lib/jvm/*; do
        release_of "$jdk"
        if ((release == jdk_release)) && trust_as_system "$jdk" >>"$1.log" 2>&1; then
          ln -s "$jdk" "$1/home"
          return
        fi
      done
    fi
    rm -rf "$1"
    say "$manager gave no working JDK; its output is in $1.log"
  done
}

apt_has_jdk() {
  [[ -n $(apt-cache show "openjdk-$jdk_release-jdk-headless" 2>/dev/null) ]]
}

# download_jdk MANAGER FOLDER: runs in a subshell.
download_jdk() {
  local file
  if [[ $1 != apt-get ]]; then
    exec "$1" create --yes --quiet --prefix "$2" --override-channels --channel conda-forge "openjdk=$jdk_release"
  fi
  mkdir "$2" && cd "$2" && apt-get download "openjdk-$jdk_release"-{jdk,jre}-headless || return
  for file in *.deb; do
    dpkg-deb --extract "$file" . && rm "$file" || return
  done
  # Debian keeps the configuration of a JDK in /etc, behind absolute links.
  find usr -type l -lname '/etc/java-*' | while IFS= read -r file; do
    ln -sfn "$2$(readlink "$file")" "$file"
  done
}

# trust_as_system JDK: gives it the certificate authorities of the system, because Debian's has none of
# its own, and because Maven has to pass the same proxies as the package manager.
trust_as_system() {
  local bundle
  for bundle in /etc/ssl/certs/ca-certificates.crt /etc/pki/tls/certs/ca-bundle.crt; do
    [[ -r $bundle ]] || continue
    "$1/bin/java" "$parts/TrustStoreImport.java" "$bundle" "$1/lib/security/cacerts"
    return
  done
  "$1/bin/java" -version
}

jdk_install_command() {
  if command -v brew >/dev/null; then
    echo "brew install openjdk@$jdk_release"
  elif apt_has_jdk; then
    echo "sudo apt-get install openjdk-$jdk_release-jdk-headless"
  elif command -v dnf >/dev/null; then
    echo "sudo dnf install java-$jdk_release-openjdk-devel"
  elif command -v zypper >/dev/null; then
    echo "sudo zypper install java-$jdk_release-openjdk-devel"
  elif command -v pacman >/dev/null; then
    echo "sudo pacman -S jdk-openjdk"
  elif command -v apk >/dev/null; then
    echo "sudo apk add openjdk$jdk_release-jdk"
  else
    echo "curl -fsS https://get.sdkman.io | bash && . ~/.sdkman/bin/sdkman-init.sh && sdk install java"
  fi
}
