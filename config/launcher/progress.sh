# shellcheck shell=bash
# Runs long steps with their output in a log, and says every few seconds that they go on.

# on_signal COMMAND: runs the command on SIGINT and SIGTERM, and then ends by that signal, because
# service managers take an exit code other than 0 for a failure.
on_signal() {
  local signal
  for signal in INT TERM; do
    # shellcheck disable=SC2064 # the command's own variables are expanded when it runs
    trap "set +e; $1; trap - $signal; kill -$signal \$\$; exit 130" "$signal"
  done
}

# with_progress ACTIVITY LOG COMMAND...: ACTIVITY is a phrase such as "building". Names the modules
# that Maven begins, if the command is Maven. Returns the status of the command.
with_progress() {
  local activity=$1 output=$2 started=$SECONDS said=$SECONDS running=yes line pid status=0
  local module='^\[INFO\] Building Leme ([A-Za-z -]+) [0-9].* \[([0-9]+/[0-9]+)\]$'
  shift 2
  : >"$output"
  "$@" >"$output" 2>&1 </dev/null &
  pid=$!
  on_signal "kill $pid 2>/dev/null"
  while [[ -n $running ]]; do
    sleep 0.2
    kill -0 "$pid" 2>/dev/null || running=''
    while IFS= read -r line; do
      [[ $line =~ $module ]] || continue
      say "  [${BASH_REMATCH[2]}] ${BASH_REMATCH[1]}"
      said=$SECONDS
    done
    if ((SECONDS - said >= 7)); then
      say "  still $activity ($((SECONDS - started)) s)"
      said=$SECONDS
    fi
  done <"$output"
  wait "$pid" || status=$?
  trap - INT TERM
  return "$status"
}

# exclusively LOCK COMMAND...: runs one command at a time for each lock file, because several members
# may be started at once. Systems without flock have no such guard.
exclusively() {
  mkdir -p "${1%/*}"
  exec 9>"$1"
  if command -v flock >/dev/null; then
    # BusyBox has no option to wait for a time.
    local tries=0
    until flock -n 9; do
      ((tries++ % 14 > 0)) || say "waiting for another leme, which holds $1"
      sleep 0.5
    done
  fi
  "${@:2}" 9>&-
  exec 9>&-
}
