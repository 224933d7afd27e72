# shellcheck shell=bash
# Finds a JDK 25, else a later one, else installs one into the user's cache.
jdk_release=25

# await ACTIVITY COMMAND...: runs a child, and reports progress unless ACTIVITY is empty. A signal stops the child
# and then ends this shell, because service managers take an exit code other than 0 for a failure.
await() {
  local ticks=0 status=0
  "${@:2}" &
  trap 'end_by INT' INT && trap 'end_by TERM' TERM
  while [[ -n $1 ]] && sleep 0.2 && kill -0 $! 2>/dev/null; do
    ((++ticks % 35)) || say "  still $1 ($SECONDS s)"
  done
  wait $! || status=$?
  ((status != 143)) || end_by TERM
  trap - INT TERM
  return "$status"
}
end_by() { kill $! 2>/dev/null || true; trap - "$1"; kill "-$1" $$; exit 130; }

# exclusively LOCK COMMAND...: several members may be started at once. Systems without flock have no guard.
exclusively() {
  mkdir -p "${1%/*}" && exec 9>"$1" || exit
  ! command -v flock >/dev/null || flock -n 9 || await "waiting for another leme, which holds $1" flock 9 || exit
  "${@:2}" 9>&-
  exec 9>&-
}

# release_of FOLDER: puts the feature release of a JDK into `release`, or 0. A runtime is no JDK.
release_of() {
  local pattern='JAVA_VERSION="([0-9]+)'
  [[ -x $1/bin/java && -x $1/bin/javac && -r $1/release && $(<"$1/release") =~ $pattern ]] && release=${BASH_REMATCH[1]} || release=0
}

# installed_jdks USER-HOME: the folders that may hold a JDK, one a line.
installed_jdks() {
  local java
  java=$(readlink -f "$(command -v java)" 2>/dev/null) || true
  printf '%s\n' "${java%/bin/java}" /usr/lib{,64}/jvm/* /opt/*jdk* /opt/java/* "${SDKMAN_DIR:-$1/.sdkman}"/candidates/java/* \
    "$1"/.jdks/* {"$1",}/Library/Java/JavaVirtualMachines/*/Contents/Home \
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
    [[ ${LEME_FETCH_JDK:-on} == off ]] || ! mkdir -p "${cache%/*}" 2>/dev/null || exclusively "$cache.lock" fetch_jdk "$cache"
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
    if await "fetching the JDK" download_jdk "$manager" "$1"; then
      for jdk in "$1"/lib/jvm "$1"/usr/lib/jvm/*; do
        release_of "$jdk"
        ((release == jdk_release)) && "$jdk/bin/java" "$parts/TrustStoreImport.java" >>"$1.log" 2>&1 && ln -s "$jdk" "$1/home" && return
      done
    fi
    rm -rf "$1"
    say "$manager gave no working JDK; its output is in $1.log"
  done
}

apt_has_jdk() { [[ -n $(apt-cache show "openjdk-$jdk_release-jdk-headless" 2>/dev/null) ]]; }

# download_jdk MANAGER FOLDER: runs in a subshell.
download_jdk() {
  exec >"$2.log" 2>&1 </dev/null
  [[ $1 == apt-get ]] || exec "$1" create --yes --quiet --prefix "$2" --override-channels --channel conda-forge "openjdk=$jdk_release"
  mkdir "$2" && cd "$2" && apt-get download "openjdk-$jdk_release"-{jdk,jre}-headless || return
  for file in *.deb; do dpkg-deb --extract "$file" . && rm "$file" || return; done
  # Debian keeps the configuration of a JDK in /etc, behind absolute links.
  find usr -type l -lname '/etc/java-*' | while IFS= read -r file; do ln -sfn "$2$(readlink "$file")" "$file"; done
}

jdk_install_command() {
  local line
  for line in "brew install openjdk@$jdk_release" "apt-get install openjdk-$jdk_release-jdk-headless" \
    {dnf,zypper}" install java-$jdk_release-openjdk-devel" "pacman -S jdk-openjdk" "apk add openjdk$jdk_release-jdk"; do
    command -v "${line%% *}" >/dev/null || continue
    [[ $line != apt-get* ]] || apt_has_jdk || continue
    [[ $line == brew* ]] || line="sudo $line"
    echo "$line" && return
  done
  echo "curl -fsS https://get.sdkman.io | bash && . ~/.sdkman/bin/sdkman-init.sh && sdk install java"
}
