# Functions that start the program. The launchers of the checkout and of the distribution both source this file.
#
#   JAVA_HOME           the Java installation (default: the java on the PATH)
#   JAVA_OPTS           JVM options, such as -Xmx8g or -XX:+UseG1GC
#   PARASIFT_JAVA_OPTS  the same, for Parasift only; takes precedence

# Java cannot decode non-ASCII file names and arguments without a UTF-8 locale.
case ${LC_ALL:-${LC_CTYPE:-${LANG:-}}} in
    *[Uu][Tt][Ff]8* | *[Uu][Tt][Ff]-8*) ;;
    *) LC_ALL=C.UTF-8 && export LC_ALL ;;
esac

passed_options="${JAVA_OPTS:-} ${PARASIFT_JAVA_OPTS:-}"
user_options="$passed_options ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}"
newline='
'

fail() {
    printf 'parasift: %s\n' "$1" >&2
    exit 1
}

# find_java KIND: sets $java; KIND (Java or JDK) is used in error messages.
find_java() {
    required="$1 25 or newer"
    if [ -n "${JAVA_HOME:-}" ]; then
        java=$JAVA_HOME/bin/java
        [ -x "$java" ] || fail "JAVA_HOME is $JAVA_HOME, which has no bin/java; set it to $required"
    else
        java=$(command -v java) || fail "no Java found; install $required, or set JAVA_HOME"
    fi
}

# check_version: fails if $java is too old. It starts a JVM, so it is called only before a build or after a failure.
check_version() {
    version=$("$java" -XshowSettings:properties -version 2>&1 |
        sed -n 's/^ *java\.specification\.version = \(1\.\)\{0,1\}\([0-9][0-9]*\)$/\2/p')
    # A Java that does not start, for example because of the user's options, reports the cause itself.
    [ -z "$version" ] || [ "$version" -ge 25 ] || fail "$java is Java $version; $required is required (set JAVA_HOME)"
}

# choose_options CLASS_PATH PROPERTY ARGS...: sets $options to the JVM options for the program's arguments, one per line.
# JvmOptions chooses them and describes the properties. If it fails on a supported Java, the program reports the cause.
choose_options() {
    options=$(
        export PARASIFT_USER_OPTIONS="$user_options"
        unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
        trap '' INT # Ctrl-C must not end the writing of the class cache
        class_path=$1
        property=$2
        shift 2
        # The boot class loader opens a large jar 18 ms faster.
        exec "$java" -XX:+IgnoreUnrecognizedVMOptions -Xlog:disable -XX:-UsePerfData -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
            "$property" "-Xbootclasspath/a:${class_path%%:*}" -cp "$class_path" org.parasift.cli.launch.JvmOptions "$@" 2>/dev/null
    ) || { options=; check_version; }
}

# The choice takes 50 ms, half as long as the shortest commands. It is therefore remembered for command lines of the same shape.

# shape COMMAND ARGS...: prints the arguments without their names and values. Fails if the size of a file could matter.
shape() {
    [ $# -le 16 ] || return 1
    printf '%s\n' "${1:-}"
    for arg; do
        case $arg in
            @*) return 1 ;;
            -) [ -p /dev/stdin ] && echo pipe ;;
            -*) printf '%s\n' "${arg%%=*}" ;;
            *) if [ -e "$arg" ]; then [ -n "$(find -L "$arg" -prune -type f -size -512)" ] && echo file; else echo word; fi ;;
        esac || return 1
    done
}

# find_memo JAR ARGS...: sets $key to a checksum of all that the choice depends on, and $memo to one of 256 files.
find_memo() {
    real_java=$(readlink -f "$java") || return 1
    # A wrapper has no release file, and may start another Java next time.
    key=$(cat "${real_java%/bin/java}/release" && LC_ALL=C TZ=UTC0 ls -Lln "$1" && shift && shape "$@") || return 1
    # A container's memory limit sets the default size of the heap.
    read -r memory </sys/fs/cgroup/memory.max || read -r memory </sys/fs/cgroup/memory/memory.limit_in_bytes || memory=
    key=$(printf %s "$real_java $memory $user_options $key" | cksum)
    memo=${XDG_CACHE_HOME:-${HOME:-/nonexistent}/.cache}/parasift/options/$((${key%%[!0-9]*} % 256))
} 2>/dev/null

# recall_options JAR: sets $options from $memo, unless the class cache that they load has changed. Damage to it would crash Java.
recall_options() {
    ! [ "$1" -nt "$memo" ] || return 1
    { read -r known && read -r sum size archive && options=$(cat); } <"$memo" || return 1
    [ "$known" = "$key" ] && [ "$(cksum "$archive")" = "$sum $size $archive" ]
} 2>/dev/null

# remember_options: writes $options to $memo, once they load a class cache.
remember_options() {
    archive=$(printf '%s\n' "$options" | sed -n 's/^-XX:SharedArchiveFile=//p; s/^-XX:AOTCache=//p')
    [ -n "$archive" ] && mkdir -p "${memo%/*}" &&
        printf '%s\n' "$key" "$(cksum "$archive")" "$options" >"$memo.$$" && mv -f "$memo.$$" "$memo"
} 2>/dev/null

# run_java ARGS...: executes Java with $options and these arguments. Callers put $passed_options after their own, which it overrides.
run_java() {
    set -f
    IFS=$newline
    # shellcheck disable=SC2086
    exec "$java" $options "$@"
}

# describe_terminal: sets $terminal to the outputs that are terminals, and $columns to their width.
describe_terminal() {
    terminal=
    [ ! -t 1 ] || terminal=1
    columns=
    # Inside the substitution, descriptor 1 is a pipe. stty prints the lines and the columns.
    [ ! -t 1 ] || { columns=$(stty size <&3 2>/dev/null); } 3>&1
    if [ -t 2 ]; then
        terminal=${terminal}2
        columns=$(stty size <&2 2>/dev/null)
    fi
    columns=${columns#* }
}

# start JAR ROOT SEEDS ARGS...: executes the program. Models are written to ROOT/model; SEEDS holds the sample articles.
start() {
    jar=$1
    root=$2
    seeds=$3
    shift 3
    if [ "$jar" != "${jar#*:}" ]; then # Java treats a colon as a path separator
        exec 9<"$jar" && jar=/dev/fd/9
        choose_options "$jar" -Dparasift.cache=NONE "$@"
    elif ! find_memo "$jar" "$@"; then
        choose_options "$jar" -Dparasift.cache=BY_JAR "$@"
    elif ! recall_options "$jar"; then
        choose_options "$jar" -Dparasift.cache=BY_JAR "$@"
        remember_options
    fi
    describe_terminal
    # shellcheck disable=SC2086 # options are words
    run_java -Dparasift.root="$root" -Dparasift.seeds="$seeds" -Dparasift.terminal="$terminal" -Dparasift.columns="$columns" \
        $passed_options -jar "$jar" "$@"
}
