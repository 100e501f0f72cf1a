#!/bin/sh
# Somebody has nothing of Parasift but a git URL: clones it, installs parasift-classify, and runs a project that depends on it.
#
#   dist/src/test/from-git.sh URL       e.g. file:///home/me/parasift
#
# What Maven has downloaded before is read from its repository; nothing is written there.
set -eu
room=$(mktemp -d)
trap 'rm -rf "$room"' EXIT
downloads=${MAVEN_REPOSITORY:-$HOME/.m2/repository}

git clone -q --depth 1 "$1" "$room/parasift"
cd "$room/parasift"
install="-B -ntp -q -Dmaven.repo.local=$room/repository -Dmaven.repo.local.tail=$downloads -Dmaven.repo.local.tail.ignoreAvailability=true"
# shellcheck disable=SC2086 # options are words
./mvnw $install -pl bom,classify -am install -DskipTests
for library in core features classify; do # each has its SBOM beside it
    grep -q "pkg:maven/org.parasift/parasift-core" "$room/repository/org/parasift/parasift-$library"/*/*-cyclonedx.json
done

value() { # of an element of the project's pom.xml
    sed -n "s|^ *<$1>\(.*\)</$1>\$|\1|p" pom.xml | head -n 1
}
cp -r dist/src/it/consumers "$room/consumers"
find "$room/consumers" -name pom.xml -exec sed -i.as-it-was \
    -e "s/@project.version@/$(value version)/" -e "s/@junit.version@/$(value junit.version)/" {} +
# shellcheck disable=SC2086
./mvnw $install -f "$room/consumers/pom.xml" -pl class-path,module-path test
echo "a project that depends on parasift-classify of $1 builds and passes its tests"
