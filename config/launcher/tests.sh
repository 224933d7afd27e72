# shellcheck shell=bash
# The reasons of skipped tests, each with how often it was met, from reports newer than $1.
skipped_since() {
  find "$home" -path '*/target/surefire-reports/TEST-*.xml' -newer "$1" -print0 \
    | xargs -0 -r grep -hoE '<skipped[^>]*( message="[^"]*"|><!\[CDATA\[.*)' \
    | sed -E 's/.*( message="|CDATA\[)//; s/"$//; s/^[A-Za-z0-9.]*TestAbortedException: //; s/^Assumption failed: //
              s/&quot;/"/g; s/&apos;/'"'"'/g; s/&lt;/</g; s/&gt;/>/g; s/&#10;.*//; s/&amp;/\&/g' \
    | sort | uniq -c | sort -rn
}

run_tests() {
  find_jdk
  mkdir -p "$home/target"
  local before skipped goal=(verify) given=$# rc=0
  if [[ ${1:-} == --quick ]]; then
    shift
    # The phase of `leme build`: another one has other class paths, and would compile all again.
    goal=(-Pquick '-DexcludedGroups=process|server|slow|fuzz|interleavings' -Dleme.test.forks=1 package)
  elif [[ ${1:-} == --all ]]; then
    shift
    export LEME_LONG_TESTS=true
  fi
  before=$(mktemp "$home/target/leme-test.XXXXXX")
  (cd "$home" && ./mvnw --threads 3 "$@" "${goal[@]}") || rc=$?
  skipped=$(skipped_since "$before") || true
  # What passed is built, and need not be built again for a start.
  if ((rc == 0 && given == 0)); then
    mv "$before" "$stamp"
  else
    rm -f "$before"
  fi
  if [[ -n $skipped ]]; then
    say "skipped tests, and why:"
    printf '%s\n' "$skipped" >&2
  elif ((rc == 0)); then
    say "no test was skipped"
  fi
  ((rc == 0)) || say "the build or a test failed; see the lines with ERROR above"
  return "$rc"
}

