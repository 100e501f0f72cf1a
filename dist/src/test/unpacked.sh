#!/bin/sh
# Tests an unpacked archive: from another folder, through a link, with spaces in its path, in a locale without UTF-8, and in a
# read-only folder. The argument is the archive's path without .tar.gz, and TEST_TIMEOUT is the time limit in seconds.
set -eu
unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS # Java would echo them on standard error
# root may write anywhere, unless it gives that right up.
bound='setpriv --bounding-set=-dac_override --inh-caps=-dac_override'
if [ "$(id -u)" = 0 ] && [ "${2:-}" != bound ] && $bound true 2>/dev/null; then
    exec $bound sh "$0" "$1" bound
fi
name=${1##*/}
room=$(mktemp -d)
trap 'chmod -R u+w "$room"; rm -rf "$room" || :' EXIT
trap 'exit 124' ALRM
sh "$(dirname "$0")/../../../testing/time-limit.sh" unpacked.sh "${TEST_TIMEOUT:-1800}" $$ &

fail() {
    echo "unpacked.sh: $1" >&2
    exit 1
}

mkdir "$room/my programs" "$room/some articles"
tar -xzf "$1.tar.gz" -C "$room/my programs"
home="$room/my programs/$name"
ln -s "$home/bin/parasift" "$room/sift"
chmod -R a-w "$home"
export LC_ALL=C HOME="$room/none" XDG_CACHE_HOME="$room/cache"
cd "$room/some articles"
printf 'Talks go on in Kyiv, the minister said on Monday.\n\nRead more: 10 best phones of 2024\n' >Kyjiw.txt

[ "$(../sift --version)" = "$(echo "$name" | tr - ' ')" ] || fail "$(../sift --version) in $name"
(XDG_CACHE_HOME="$home/cache" && cd "$home" && bin/parasift clean "$room/some articles/Kyjiw.txt") >clean.txt 2>said.txt ||
    fail "where no folder can be written: $(cat said.txt)"
# Standard error has the four lines of the summary, and no warning.
grep -q Kyiv clean.txt && [ "$(cut -d ' ' -f 1 said.txt | tr '\n' ' ')" = 'input read topic removed ' ] ||
    fail "where no folder can be written: $(cat clean.txt said.txt)"
if [ -w "$home" ]; then
    echo "unpacked.sh: this user may write anywhere, so folders that cannot be written are not tried" >&2
else
    [ -d "$room/cache/parasift" ] || fail "classes are not stored in the user's cache"
fi
../sift train >report.txt 2>&1 || fail "train: $(cat report.txt)"
[ -f model/parasift.psm ] || fail "train wrote no model into the folder it was started in"
for model in built-in model/parasift.psm; do
    ../sift classify -m "$model" Kyjiw.txt >verdicts.csv || fail "classify with $model"
    [ "$(wc -l <verdicts.csv)" -eq 3 ] || fail "classify with $model wrote $(cat verdicts.csv)"
done
[ "$(../sift clean Kyjiw.txt | head -n 1)" = 'Talks go on in Kyiv, the minister said on Monday.' ] || fail "clean"
(cd "$home" && bin/parasift train docs/examples/sections.csv -o "$room/sections.psm") >report.txt 2>&1 ||
    fail "the README's training command: $(cat report.txt)"
../sift predict "$home/docs/examples/unlabelled.csv" -m "$room/sections.psm" | grep -q '^a1,.*,sport,' ||
    fail "the README's model does not label the first text as sport"
JAVA_TOOL_OPTIONS=-XX:+UseG1GC ../sift --version >said.txt 2>&1 || fail "with another collector: $(cat said.txt)"
cp -R "$home" "$room/9:30"
[ "$("$room/9:30/bin/parasift" --version)" = "$(../sift --version)" ] || fail "in a folder with a colon"
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
(mkdir "$room/empty" && cd "$room/empty" && "$java" -jar "$home/lib/$name.jar" train >report.txt 2>&1) || fail "java -jar train"
cmp -s "$room/empty/model/parasift.psm" model/parasift.psm || fail "java -jar trains another model"
"$java" -jar "$home/lib/$name.jar" classify -m model/parasift.psm Kyjiw.txt | cmp -s - verdicts.csv || fail "java -jar"
! ../sift --help | grep -Eq '^  (spark|bench) ' || fail "the help lists commands that the archive lacks"
[ ! -e "$home/man/man1/parasift-spark.1" ] || fail "a manual page for spark in the archive"
for file in completions/parasift.bash completions/parasift.zsh completions/parasift.fish man/man1/parasift-classify.1 \
    README.txt LICENSE NOTICE licences/third-party.txt licences/slf4j-api/LICENSE.txt licences/parasift-vectors/NOTICE \
    bin/parasift.cmd; do
    [ -s "$home/$file" ] || fail "no $file in the archive"
done
[ ! -f "${1%/*}/bom.json" ] || [ -s "$home/bom.json" ] || fail "no bom.json in the archive"
