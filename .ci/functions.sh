# shellcheck shell=bash
# What .ci/run and .ci/release share.
# No training may outlive a command, or run beside a test.
export LEME_AOT=${LEME_AOT:-manual}

die() { echo "$*" >&2; exit 1; }

# test_part PART [PROPERTY...]: runs a part of config/test-parts.txt.
test_part() { ./leme test --rest -Dleme.test.strict=true "-Dleme.test.part=$1" "${@:2}"; }

# without_skips PATTERN COMMAND...: fails if the command does, or if it prints a line with this Perl pattern.
without_skips() {
  local log=target/output-$BASHPID.log
  "${@:2}" 2>&1 | tee "$log"
  ! grep -aP -e "$1" "$log" || die "CI allows none of the skips above"
  rm "$log"
}
