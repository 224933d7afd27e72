#!/usr/bin/env bash
# Builds small applications with leme-client, and runs them against `leme up`. Needs `leme dist` first.
#
# usage: check.sh [TOOL:FRAMEWORK:VERSION]...
#   TOOL is maven or gradle; FRAMEWORK is spring, quarkus or fabric8. The default is all that the manual names.
set -euo pipefail

here=$(cd "$(dirname "$0")" && pwd)
home=$(cd "$here/../../../.." && pwd)
version=$(sed -n 's:.*<revision>\(.*\)</revision>.*:\1:p' "$home/pom.xml")
library=$home/client/shaded/target/javac/leme-client-$version.jar
bin=${JAVA_HOME:+$JAVA_HOME/bin/}
(($# > 0)) || set -- {maven,gradle}:{spring:3.5.16,spring:4.2.0,quarkus:3.33.2,fabric8:7.3.1,fabric8:8.0.0}

die() {
  printf '%s\n' "$@" >&2
  exit 1
}

# A library that the client has gained, and that is not relocated, would show here.
check_jar() {
  local foreign
  [[ -s $library ]] || die "$library is missing; run: ./leme dist"
  foreign=$("${bin}jar" tf "$library" \
    | sed -E '\:/$|^io/leme/client/|^META-INF/(maven/|services/io\.leme\.|LICENSE-|NOTICE-|[A-Z.]+$):d')
  [[ -z $foreign ]] || die "these files are not relocated:" "$foreign"
}

# Into a repository of this run, so that the user's stays as it is.
install_client() {
  local folder=$work/repository/io/leme/leme-client/$version
  mkdir -p "$folder"
  cp "$library" "$folder"
  cp "$home/client/shaded/target/javac/.flattened-pom.xml" "$folder/leme-client-$version.pom"
}

start_leme() {
  local settings
  "$home/leme" up --data-dir "$work/data" --gateway-port 0 --client-port 0 --peer-port 0 >"$work/up.log" 2>&1 &
  server=$!
  until grep -qs 'is ready' "$work/up.log"; do
    kill -0 "$server" 2>/dev/null || die "leme up failed:" "$(<"$work/up.log")"
    sleep 1
  done
  settings=$("$home/leme" env --data-dir "$work/data")
  unset "${!ETCDCTL_@}" "${!KUBERNETES_@}"
  eval "$settings"
}

run_java() {
  "${bin}java" -XX:TieredStopAtLevel=1 -Dquarkus.http.host=127.0.0.1 -Dquarkus.http.port=0 \
    -Dquarkus.grpc.server.use-separate-server=false "$@"
}

# try TOOL FRAMEWORK VERSION: in an empty working directory.
try() {
  local app group bom artifact jar='' settings
  case $2 in
    spring) app=SpringApp group=org.springframework.boot bom=spring-boot-dependencies artifact=spring-boot-starter-webflux jar=app-1.jar ;;
    quarkus) app=QuarkusApp group=io.quarkus bom=quarkus-bom artifact=quarkus-grpc jar=quarkus-app/quarkus-run.jar ;;
    fabric8) app=Fabric8App group=io.fabric8 bom=kubernetes-client-bom artifact=kubernetes-client ;;
    *) die "unknown framework: $2" ;;
  esac
  mkdir -p src/main/java/example
  cp "$here/RoundTrip.java" "$here/$app.java" src/main/java/example
  cp "$here/pom.xml" "$here/build.gradle" .
  settings=("-Dleme.version=$version" "-Dframework.group=$group" "-Dframework.bom=$bom"
    "-Dframework.artifact=$artifact" "-Dframework.version=$3")
  case $1 in
    maven)
      MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" "$home/mvnw" -q -B "-P$2" -Dquarkus.analytics.disabled=true "${settings[@]}" \
        "-Dmaven.repo.local=$work/repository" "-Dmaven.repo.local.tail=$HOME/.m2/repository" package || return
      ;;
    gradle)
      gradle -q --no-daemon -Dorg.gradle.jvmargs=-XX:TieredStopAtLevel=1 "${settings[@]}" libraries || return
      # Quarkus starts only after its plugin has run, so this tries its class path alone.
      app=${app/QuarkusApp/RoundTrip} jar=''
      ;;
    *) die "unknown tool: $1" ;;
  esac
  if [[ -n $jar ]]; then
    run_java -jar "target/$jar"
  else
    run_java -cp 'target/classes:target/dependency/*' "example.$app"
  fi
}

check_jar
work=$(mktemp -d)
server=''
trap '[[ -z $server ]] || { kill "$server" && wait "$server"; } 2>/dev/null || true; rm -rf "$work"' EXIT
install_client
start_leme
failed=0
for combination; do
  IFS=: read -r tool framework release <<<"$combination"
  project=$(mktemp -d "$work/app.XXXXXX")
  if (cd "$project" && try "$tool" "$framework" "$release") >"$work/log" 2>&1 </dev/null \
    && grep -q 'round trip complete' "$work/log"; then
    echo "ok      $combination"
  else
    echo "FAILED  $combination"
    cat "$work/log"
    failed=$((failed + 1))
  fi
done
echo "$(($# - failed)) passed, $failed failed"
((failed == 0))
