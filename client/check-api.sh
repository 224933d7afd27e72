#!/usr/bin/env bash
# check-api.sh OLD_TREE: fails if code that was written for leme-client or leme-test of OLD_TREE would no
# longer compile or link. OLD_TREE needs `leme build` first, and this tree `leme dist`.
# The reports are in target/api-check.
set -euo pipefail
old=$(cd "${1:?usage: check-api.sh OLD_TREE}" && pwd)
cd "$(dirname "$0")/.."
old_version=$("$old/leme" version) new_version=$(./leme version)

for jar in shaded/target/leme-client test/target/leme-test; do
  shipped=$PWD/client/${jar/target/target/javac}-${new_version#leme }.jar
  ./mvnw -q -f config/api-check/pom.xml japicmp:cmp "-Dapi.work=$PWD/target/api-check/${jar##*/}" \
    "-Dapi.old=$old/client/$jar-${old_version#leme }.jar" "-Dapi.new=$shipped"
  echo "${jar##*/} is compatible with that of $old_version"
done
