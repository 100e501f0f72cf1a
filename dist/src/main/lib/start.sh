# Functions that start the program. The launchers of the checkout and of the distribution both source this file.
# bin/parasift.cmd and the Python package repeat its JVM options; python/tests/test_launchers.py compares the three.
#
#   JAVA_HOME           the Java installation (default: the java on the PATH)
#   JAVA_OPTS           JVM options, such as -Xmx8g or -XX:+UseG1GC
#   PARASIFT_JAVA_OPTS  the same, for Parasift only; takes precedence

# Java cannot decode non-ASCII file names and arguments without a UTF-8 locale.
case ${LC_ALL:-${LC_CTYPE:-${LANG:-}}} in
    *[Uu][Tt][Ff]8* | *[Uu][Tt][Ff]-8*) ;;
    *) LC_ALL=C.UTF-8 && export LC_ALL ;;
esac

fail() {
    printf 'parasift: %s\n' "$1" >&2
    exit 1
}

# find_java KIND: sets $java; KIND (Java or JDK) is used in error messages.
find_java() {
    if [ -n "${JAVA_HOME:-}" ]; then
        java=$JAVA_HOME/bin/java
        [ -x "$java" ] || fail "JAVA_HOME is $JAVA_HOME, which has no bin/java; set it to $1 17 or newer"
    else
        java=$(command -v java) || fail "no Java found; install $1 17 or newer, or set JAVA_HOME"
    fi
}

# java_options [COLLECTOR]: sets $options to the user's JVM options, preceded by COLLECTOR unless the user has chosen one.
# Java refuses to start with two collectors.
java_options() {
    collector=${1:-}
    options="${JAVA_OPTS:-} ${PARASIFT_JAVA_OPTS:-}"
    for word in $options ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}; do
        case $word in
            *-XX:+Use*SystemGC*) ;; # tuning flags, not collectors
            *-XX:+Use*GC | *-XX:+Use*GC[\"\'] | -XX:+AggressiveHeap) collector= ;;
            @* | -XX:VMOptionsFile=* | -XX:Flags=*) collector= ;; # the file may name one
        esac
    done
    # The zstd decoder and JMH use sun.misc.Unsafe, which JDK 24 and later warn about. JDK 17 ignores this property, but would
    # reject the equivalent option.
    options="$collector -Dsun.misc.unsafe.memory.access=allow $options"
}

# shared_classes JAR: sets $classes to the class data sharing archive for this jar and JVM, if there is one. It halves the start-up
# time. The first run creates it in the background, next to the jar or else in the user's cache; it is skipped if neither is
# writable. Java accepts an archive only for a jar with the same path, size and date, and a newly extracted jar may be older than
# the one it replaces. The archive's name therefore includes a checksum of these and of $libraries, the rest of the class path.
shared_classes() {
    home=$(readlink -f "$java" 2>/dev/null) && [ -r "${home%/bin/java}/release" ] || return 0
    version=
    while IFS='="' read -r name _ value _; do
        [ "$name" != JAVA_RUNTIME_VERSION ] || version=$value
    done <"${home%/bin/java}/release"
    case $version in '' | *[!A-Za-z0-9.+_-]*) return 0 ;; esac
    sum=$({ LC_ALL=C TZ=UTC0 ls -Lln "$1" && printf %s "${libraries:-}"; } 2>/dev/null | cksum 2>/dev/null)
    sum=${sum%% *}
    [ -n "$sum" ] || return 0
    for folder in "${1%/*}" "${XDG_CACHE_HOME:-${HOME:-/nonexistent}/.cache}/parasift${1%/*}"; do
        archive=$folder/${1##*/}-$sum-$version.jsa
        if [ -f "$archive" ] && ! [ "$1" -nt "$archive" ]; then
            classes=$archive
            return 0
        fi
        if mkdir -p "$folder" 2>/dev/null && [ -w "$folder" ]; then
            store_classes "$1" "$folder/${1##*/}" "$sum" "$version" </dev/null >/dev/null 2>&1 &
            return 0
        fi
    done
}

# common_runs JAR FOLDER OPTION: runs the most common commands with an extra JVM option. Any output goes to FOLDER.
common_runs() {
    nice "$java" -XX:+UseSerialGC "$3" -cp "$1" org.parasift.cli.CommonRuns
}

# store_classes JAR STEM SUM VERSION: writes the classes that common_runs loads to STEM-SUM-VERSION.jsa, and deletes the archives
# of earlier jars.
store_classes() {
    archive=$2-$3-$4.jsa
    [ -z "$(find "$archive.new" -prune -mmin +5)" ] || rm -rf "$archive.new" # left by a killed run
    mkdir "$archive.new" || return 0
    for old in "$2"-*.jsa*; do
        case $old in "$2-$3-"*) ;; *) rm -rf "$old" ;; esac
    done
    unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS JAVA_OPTS PARASIFT_JAVA_OPTS # later runs share the archive
    common_runs "$1" "$archive.new" "-XX:ArchiveClassesAtExit=$archive.new/jsa"
    [ ! -f "$archive.new/jsa" ] || mv -f "$archive.new/jsa" "$archive"
    rm -rf "$archive.new"
}

# is_short ARGS...: succeeds if the run is too short to benefit from the optimizing compiler, as for help or a small file.
is_short() {
    files=
    case ${1:-} in
        '' | -* | help | man | completion) return 0 ;;
        classify | clean | explain | templates) ;;
        *) return 1 ;;
    esac
    shift
    for arg; do
        [ "$arg" != - ] && [ ! -d "$arg" ] || return 1
        [ ! -f "$arg" ] || { files=yes && [ -z "$(find "$arg" -size +400)" ]; } || return 1 # blocks of 512 bytes
    done
    [ -n "$files" ]
}

# start JAR ROOT SEEDS ARGS...: executes the program. Models are written to ROOT/model; SEEDS holds the sample articles.
start() {
    jar=$1
    root=$2
    seeds=$3
    shift 3
    terminal=
    [ ! -t 1 ] || terminal=1
    columns=
    [ ! -t 1 ] || columns=$(stty size <&1 2>/dev/null) # lines and columns
    if [ -t 2 ]; then
        terminal=${terminal}2
        columns=$(stty size <&2 2>/dev/null)
    fi
    columns=${columns#* }
    compiler=
    case ${1:-} in
        # Less inlining halves the optimizing compiler's CPU time, which it takes from the classifying threads.
        classify | clean | explain | predict | templates)
            compiler='-XX:FreqInlineSize=60 -XX:MaxInlineLevel=6 -XX:InlineSmallCode=1000'
            ;;
    esac
    ! is_short "$@" || compiler=-XX:TieredStopAtLevel=1
    heap=
    case ${1:-} in
        # Training allocates large arrays. Put them straight into the old generation, and grow the heap only as needed.
        # The JVM warns on standard output if a small heap cannot hold a young generation of this size.
        train)
            heap='-XX:MaxNewSize=64m -XX:MinHeapFreeRatio=10 -XX:PretenureSizeThreshold=1m -Xlog:gc+ergo=off'
            # Random access to the weights is up to 10% faster with large pages, which Linux may provide only on request.
            ! grep -qsF '[madvise]' /sys/kernel/mm/transparent_hugepage/enabled || heap="$heap -XX:+UseTransparentHugePages"
            ;;
    esac
    classes=
    case $jar in
        *:*) exec 9<"$jar" && jar=/dev/fd/9 ;; # Java treats a colon as a path separator
        *) shared_classes "$jar" ;;
    esac
    java_options -XX:+UseSerialGC
    [ -n "$collector" ] || heap= # tuned for the serial collector; ZGC warns about large pages
    # shellcheck disable=SC2086 # options are words
    exec "$java" $compiler $heap ${classes:+"-XX:SharedArchiveFile=$classes" -Xshare:auto -Xlog:cds=off -Xlog:cds+dynamic=off} \
        -Dparasift.root="$root" -Dparasift.seeds="$seeds" -Dparasift.terminal="$terminal" -Dparasift.columns="$columns" \
        $options -jar "$jar" "$@"
}
