#!/usr/bin/env bash
# check-api.sh OLD_TREE: fails if code that was written for leme-client or leme-test of OLD_TREE would no
# longer compile or link. OLD_TREE needs `leme build` first, and this tree `leme dist`.
# The reports are in target/api-check.
set -euo pipefail
old=$(cd "${1:?usage: check-api.sh OLD_TREE}" && pwd)
cd "$(dirname "$0")/.."
old_version=$("$old/leme" version) new_version=$(./leme version)

# compare MODULE ARTIFACT
compare() {
  ./mvnw -q -f config/api-check/pom.xml japicmp:cmp "-Dapi.work=$PWD/target/api-check/$2" \
    "-Dapi.old=$old/$1/target/$2-${old_version#leme }.jar" \
    "-Dapi.new=$PWD/$1/target/javac/$2-${new_version#leme }.jar"
  echo "$2 is compatible with that of $old_version"
}

compare client/shaded leme-client
compare client/test leme-test
