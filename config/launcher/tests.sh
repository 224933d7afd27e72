# shellcheck shell=bash
# `leme test` and `leme check`. The package io.leme.fixtures.runner schedules the tests.

test_usage() {
  cat <<'TEXT'
Usage: leme test [OPTION]... [MODULE | CLASS | CLASS#METHOD]...
Runs the unit, property and contract tests of all modules, and a few stories with real servers.
They need nothing but a JDK. Logs and the time of each test go to target/test-results.

  leme test raft-store          the tests of the modules in this folder
  leme test 'Watch*Test'        these classes, whatever their tier

      --all           Also run what starts servers, clusters and other programs, or is slow.
      --rest          Run only what --all adds.
      --quick         Leave out the stories.
      --without=TAG   Leave out the tests with this tag.
      --coverage      Report the lines and branches that the tests reach.
  -Dleme.NAME=VALUE   Set a system property for the tests.
  -h, --help          Print this text.

With any other option, such as -pl or -Dtest, Maven runs the tests of all tiers, and gets all options.
TEXT
}

run_tests() {
  local word own=() others=() tier='' coverage='' by_maven=''
  for word in "$@"; do
    case $word in
      -h | --help) test_usage && return ;;
      --all | --rest | --quick) tier=$word ;;
      --coverage) coverage=yes ;;
      --without=*) own+=("$word") ;;
      # The runner does both anyway.
      -B | --batch-mode | -fae | --fail-at-end) ;;
      # Jazzer is on Maven's class path only.
      -Dleme.fuzz.seconds=*) by_maven=yes others+=("$word") ;;
      -Dleme.* | -Dtranscript.* | [!-]*) others+=("$word") ;;
      *) by_maven=yes others+=("$word") ;;
    esac
  done
  [[ -n $tier || ${LEME_LONG_TESTS:-} != true ]] || tier=--all
  find_jdk
  hide_server_settings
  # After `leme env`, the clients that tests start would take these.
  for word in ${!ETCDCTL_@} KUBECONFIG; do
    unset "$word"
  done
  if [[ -n $by_maven ]]; then
    [[ $tier != --rest && -z $coverage${own[*]:-} ]] || die "test: --rest, --without and --coverage don't go with options of Maven"
    [[ $tier != --quick ]] || others+=('-DexcludedGroups=process|server|cluster|story|slow|interleavings')
    exec_maven -Pquick "${others[@]}" package
  fi
  ensure_built tests
  if [[ -n $coverage ]]; then
    maven "fetching JaCoCo" "$home/target/jacoco/maven.log" --non-recursive dependency:copy@jacoco
    own+=("--coverage=$home/target/jacoco")
  fi
  exec "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$home/config/fixtures/target/classes" \
    io.leme.fixtures.runner.TestRun "$home" ${tier:+"$tier"} ${own[@]+"${own[@]}"} ${others[@]+"${others[@]}"}
}

check_usage() {
  cat <<'TEXT'
Usage: leme check [MODULE]...
Runs the static checks: format, Checkstyle, javac's warnings, Error Prone, NullAway and the rules for
dependencies. Without a module, it also checks the scripts (shellcheck), the console (npm) and the
generator of tables (go), where these programs are installed.

  leme check raft-store    the modules in this folder
  ./mvnw spotless:apply    formats the code
TEXT
}

# Once the tests are built it only reads the build, so it can run beside them.
run_checks() {
  [[ ${1:-} != -h && ${1:-} != --help ]] || { check_usage && return; }
  local tables=api-gateway/machinery/src/build/tables folder found projects='' analysis style status=0
  cd "$home" || exit
  for folder in "${@:-.}"; do
    found=$(modules_in "$folder")
    [[ -n $found ]] || { say "check: there is no module with Java sources in '$folder'" && exit 2; }
    projects+=$found
  done
  find_jdk
  ensure_built tests
  say "checking the Java code"
  maven "running Error Prone" target/leme-analysis.log --projects config/fixtures exec:java@analysis "-Dleme.analyzed=${projects%,}" &
  analysis=$!
  maven "checking format and style" target/leme-check.log --fail-at-end ${1:+--projects "${projects%,}"} validate &
  style=$!
  on_signal "kill $analysis $style 2>/dev/null"
  wait "$style" || status=$?
  wait "$analysis" && ((status == 0)) || exit 1
  trap - INT TERM
  if (($# == 0)); then
    if can_check "the scripts" shellcheck; then
      shellcheck --external-sources --check-sourced leme mvnw .ci/* config/release/kubebuilder/* config/image/bin/* \
        client/shaded/src/it/check.sh
    fi
    if can_check "the console" npm; then
      [[ -d api-gateway/console/node_modules ]] || npm --prefix api-gateway/console ci --no-audit --no-fund --loglevel=error
      npm --prefix api-gateway/console run --silent check
    fi
    if can_check "$tables" go; then
      [[ -z $(gofmt -l "$tables") ]] || die "$tables is not formatted; run gofmt -w on it"
      go vet -C "$tables" .
    fi
  fi
  say "the checks passed"
}

# modules_in FOLDER: those with Java sources, each with a comma after it.
modules_in() {
  local module
  for module in "${1%/}"{,/*,/*/*}; do
    [[ ! -f $module/pom.xml || ! (-d $module/src/main/java || -d $module/src/test/java) ]] || printf '%s,' "${module#./}"
  done
}

# can_check SUBJECT PROGRAM
can_check() {
  if ! command -v "$2" >/dev/null; then
    say "skipped: the checks of $1, because $2 is not on the path"
    return 1
  fi
  say "checking $1"
}
