# shellcheck shell=bash
# Keeps settings that are meant for other programs from affecting servers, commands, the build and the tests.

# A script or a file of variables with CRLF ends each value with a carriage return. As in a flag, it stays
# only in the name of a file that exists.
for variable in ${!LEME_*} ${!ETCD*} ${!AWS_*} {HTTP,HTTPS,NO}_PROXY {http,https,no}_proxy SSL_CERT_{FILE,DIR} \
  KUBECONFIG JAVA_HOME XDG_CACHE_HOME TZ; do
  value=${!variable:-}
  [[ $value != *$'\r' || -e $value ]] || printf -v "$variable" %s "${value%$'\r'}"
done

# Java reads arguments and file names in the character set of the locale, and in ASCII if any part of the
# locale is not installed. The shell stays in its previous locale if the new one is not installed.
is_utf8() {
  local LC_ALL=C letter=$'\303\251'
  LC_ALL=$1
  ((${#letter} == 1))
}
for locale_name in C.UTF-8 en_US.UTF-8; do
  is_utf8 "$locale_name" 2>/dev/null && export LC_ALL=$locale_name && break
done

# filter_java_options VARIABLE: removes the options that contradict Leme's own: a collector, an archive of
# classes, a security manager, a locale. All others stay, such as proxies, agents and the size of the heap.
filter_java_options() {
  local rest=${!1:-} kept='' option
  local first="^[[:space:]]*(([^[:space:]\"']|\"[^\"]*\"|'[^']*')+)(.*)"
  while [[ $rest =~ $first ]]; do
    option=${BASH_REMATCH[1]} rest=${BASH_REMATCH[3]}
    case ${option#[\"\']} in
      -XX:[+-]UseSerialGC* | -XX:[+-]UseParallelGC* | -XX:+UseG1GC* | -XX:+UseZGC*) ;;
      -XX:+UseShenandoahGC* | -XX:+UseEpsilonGC* | -XX:+AggressiveHeap*) ;;
      -Xshare:* | -XX:*SharedArchive* | -XX:SharedClassListFile=* | -XX:ArchiveClassesAtExit=* | -XX:AOT*) ;;
      -Djava.security.manager*) ;;
      -Duser.language* | -Duser.country* | -Duser.region* | -Dfile.encoding=* | -Dstd???.encoding=*) ;;
      *) kept+=${kept:+ }$option ;;
    esac
  done
  # They may be meant for an older Java, whose options this one has lost.
  [[ $kept != *-XX:* || $kept == *IgnoreUnrecognizedVMOptions* ]] || kept="-XX:+IgnoreUnrecognizedVMOptions $kept"
  [[ $rest != *[![:space:]]* ]] || die "$1 has a quote that is not closed"
  # The JVM announces also a variable that is empty.
  if [[ -n $kept ]]; then export "$1=$kept"; else unset "$1"; fi
}
for variable in JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; do filter_java_options "$variable"; done
[[ $home != *:* ]] || die "Java can't load classes from $home, because the path has a colon; move or rename the folder"
