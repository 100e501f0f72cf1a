# Functions that start the program. The launchers of the checkout and of the distribution both source this file.
# The Python package and bin/parasift.cmd repeat its JVM options;
# python/tests/test_launchers.py compares the three.
#
#   JAVA_HOME           the Java installation (default: the java on the PATH)
#   JAVA_OPTS           JVM options, such as -Xmx8g or -XX:+UseG1GC
#   PARASIFT_JAVA_OPTS  the same, for Parasift only; takes precedence

# Java cannot decode non-ASCII file names and arguments without a UTF-8 locale.
case ${LC_ALL:-${LC_CTYPE:-${LANG:-}}} in
    *[Uu][Tt][Ff]8* | *[Uu][Tt][Ff]-8*) ;;
    *) LC_ALL=C.UTF-8 && export LC_ALL ;;
esac

user_options="${JAVA_OPTS:-} ${PARASIFT_JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}"

# By default, Java warns on standard output, among the results. These options come first, so that later ones can override them.
logging='-Xlog:all=off:stdout -Xlog:all=warning:stderr -XX:+DisplayVMOutputToStderr'

# An AOT cache would otherwise hold machine code, which Java before 25.0.5 also runs on a processor that lacks its instructions
# (JDK-8388703). The cache is written with these options too, so a Java that does not know them gets no cache.
portable_aot='-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching'

# Java 17 never compiles a method that was waiting for the compiler when the class archive was written (JDK-8306460).
# These options leave none waiting.
empty_compile_queue='-Xbatch -XX:TieredStopAtLevel=1'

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
    for word in $user_options; do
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

# shared_classes JAR [aot]: sets $classes to the class data sharing archive for this jar and JVM, if there is one. It halves the
# start-up time. With "aot", Java 25 and later get an AOT cache instead, which also holds linked classes and method profiles.
# The first run creates the file in the background, next to the jar or else in the user's cache; it is skipped if neither is
# writable. Java accepts an archive only for a jar with the same path, size and date, and a newly extracted jar may be older than
# the one it replaces. The archive's name therefore includes a checksum of these and of $libraries, the rest of the class path.
# It also includes the archive's own checksum, because a damaged file crashes Java, in some cases even with -XX:+VerifySharedSpaces.
shared_classes() {
    for word in $user_options; do
        case $word in # Java refuses to start with conflicting options
            *-Xshare* | *-XX:*Shared* | *-XX:*ArchiveClasses* | *-XX:*ClassList* | *-XX:*AOT*) return 0 ;;
            @* | -XX:VMOptionsFile=* | -XX:Flags=*) return 0 ;;
        esac
    done
    home=$(readlink -f "$java" 2>/dev/null) && [ -r "${home%/bin/java}/release" ] || return 0
    version=
    while IFS='="' read -r name _ value _; do
        [ "$name" != JAVA_RUNTIME_VERSION ] || version=$value
    done <"${home%/bin/java}/release"
    case $version in '' | *[!A-Za-z0-9.+_-]*) return 0 ;; esac
    case ${2:-}:${version%%[!0-9]*} in
        aot:2[5-9] | aot:[3-9][0-9]) type=aot ;;
        *) type=jsa ;;
    esac
    sum=$({ LC_ALL=C TZ=UTC0 ls -Lln "$1" && printf %s "${libraries:-}"; } 2>/dev/null | cksum 2>/dev/null)
    sum=${sum%% *}
    [ -n "$sum" ] || return 0
    for folder in "${1%/*}" "${XDG_CACHE_HOME:-${HOME:-/nonexistent}/.cache}/parasift${1%/*}"; do
        for archive in "$folder/${1##*/}-$sum-"*"-$version.$type"; do
            check=$(cksum "$archive" 2>/dev/null) || continue
            if [ "$archive" = "$folder/${1##*/}-$sum-${check%%[!0-9]*}-$version.$type" ] && ! [ "$1" -nt "$archive" ]; then
                classes=$archive
                return 0
            fi
        done
        if mkdir -p "$folder" 2>/dev/null && [ -w "$folder" ]; then
            (
                # A reader of the caller's pipes waits until they are closed. Without exec, dash would keep copies of them.
                exec </dev/null >/dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
                store_classes "$1" "$folder/${1##*/}" "$sum" "$version" "$type"
            ) &
            return 0
        fi
    done
}

# common_runs JAR FOLDER OPTION: runs the most common commands with an extra JVM option. Any output goes to FOLDER.
common_runs() {
    case $3 in -XX:AOT*) storing=$portable_aot ;; *) storing=$empty_compile_queue ;; esac
    # shellcheck disable=SC2086 # options are words
    nice "$java" -XX:+UseSerialGC $storing "$3" -cp "$1" org.parasift.cli.CommonRuns
}

# store_classes JAR STEM SUM VERSION TYPE: writes the classes that common_runs loads to STEM-SUM-CHECK-VERSION.TYPE, and deletes
# the archives that it replaces.
store_classes() {
    work=$2-$3-$4.$5.new
    [ -z "$(find "$work" -prune -mmin +5)" ] || rm -rf "$work" # left by a killed run
    mkdir "$work" || return 0
    rm -f "$2-$3-"*"-$4.$5"
    for old in "$2"-*.jsa* "$2"-*.aot*; do
        case $old in "$2-$3-"*) ;; *) rm -rf "$old" ;; esac
    done
    unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS JAVA_OPTS PARASIFT_JAVA_OPTS # later runs share the archive
    user_options=
    option=-XX:ArchiveClassesAtExit
    [ "$5" != aot ] || option=-XX:AOTCacheOutput
    common_runs "$1" "$work" "$option=$work/$5"
    if check=$(cksum "$work/$5"); then
        sync "$work/$5" # or a power failure could leave zeros under the final name
        mv -f "$work/$5" "$2-$3-${check%%[!0-9]*}-$4.$5"
    fi
    rm -rf "$work"
}

# has_small_input ARGS...: succeeds if the arguments name input, and it is under 32 MB. A compressed file counts four times, and
# every file 2 KB more. A pipe counts as large.
has_small_input() {
    previous=
    for arg; do # replaces the arguments by the files and folders among them
        shift
        case $previous:$arg in
            *:@*) return 1 ;; # a file of further arguments
            -o:* | --output:* | --out-dir:* | -m:* | --model:* | --removed:* | --report:*) path= ;;
            *:-) path=/dev/stdin ;;
            *:/*) path=$arg ;;
            *) path=./$arg ;;
        esac
        previous=$arg
        if [ -f "$path" ] || { [ -d "$path" ] && [ -n "$arg" ]; }; then
            set -- "$@" "$path"
        elif [ -e "$path" ] || [ "$path" = /dev/stdin ]; then
            return 1
        fi
    done
    [ $# -gt 0 ] || return 1
    # Standard input is passed on, because /dev/stdin may be among the files. At 2 KB each, 16,384 files reach the limit.
    {
        find -H "$@" ! -type d | head -n 16384 | sed 's|^/dev/stdin$|/dev/fd/3|' | tr '\n' '\000' | xargs -0 ls -Llnd |
            awk '/^-/ { total += 2048 + $5 * (tolower($0) ~ /\.(t?gz|bz2|xz|zst|br|zip|xlsx|docx|parquet)$/ ? 4 : 1) }
                 /^p/ { total += 2 ^ 30 }
                 END { exit !(total > 0 && total < 32 * 1024 * 1024) }'
    } 2>/dev/null 3<&0
}

# tune OPTION...: appends to $tuning each option that the user has not set.
tune() {
    for option; do
        name=${option#-XX:}
        name=${name#[+-]}
        case $user_options in *"${name%%=*}"*) ;; *) tuning="$tuning $option" ;; esac
    done
}

# kind_of_run ARGS...: sets $run to short, long or train, or else to nothing.
kind_of_run() {
    run=
    case ${1:-} in
        '' | -* | help | man | completion) run=short ;;
        classify | clean | explain | predict | templates | tokenize)
            shift
            if has_small_input "$@"; then run=short; else run=long; fi
            ;;
        train) run=train ;;
    esac
}

# tune_compiler: adds the compiler options for $run, unless the user has chosen a compiler.
tune_compiler() {
    case $user_options in *Tiered* | *CompilationMode* | *-Xint* | *-Xcomp*) return 0 ;; esac
    case $run in
        # The optimizing compiler and its profiling would take more time than they save.
        short) tune -XX:TieredStopAtLevel=1 ;;
        long)
            # Less inlining halves the optimizing compiler's CPU time, which it takes from the classifying threads.
            tune -XX:FreqInlineSize=60 -XX:MaxInlineLevel=6 -XX:InlineSmallCode=1000
            # Loops are short and vary by article, so code that is specialized for one is soon compiled again.
            tune -XX:-UseProfiledLoopPredicate -XX:Tier4BackEdgeThreshold=1000000
            ;;
    esac
}

# tune_heap: adds the serial collector's options for $run. The JVM would warn if a small heap cannot hold a young generation of
# the given size.
tune_heap() {
    case $user_options in *NewRatio*) return 0 ;; esac
    case $run in
        short) tune -XX:MaxNewSize=32m -Xlog:gc+ergo=off:stderr ;;
        # Training allocates large arrays. Put them straight into the old generation, and grow the heap only as needed.
        train)
            tune -XX:MaxNewSize=64m -XX:MinHeapFreeRatio=10 -XX:PretenureSizeThreshold=1m -Xlog:gc+ergo=off:stderr
            # Random access to the weights is up to 10% faster with large pages, which Linux may provide only on request.
            ! grep -qsF '[madvise]' /sys/kernel/mm/transparent_hugepage/enabled || tune -XX:+UseTransparentHugePages
            ;;
    esac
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
    # Inside the substitution, descriptor 1 is a pipe. stty prints the lines and the columns.
    [ ! -t 1 ] || { columns=$(stty size <&3 2>/dev/null); } 3>&1
    if [ -t 2 ]; then
        terminal=${terminal}2
        columns=$(stty size <&2 2>/dev/null)
    fi
    columns=${columns#* }
    java_options -XX:+UseSerialGC
    tuning=
    kind_of_run "$@"
    tune_compiler
    [ -z "$collector" ] || tune_heap # ZGC warns about large pages
    classes=
    case $jar in
        *:*) exec 9<"$jar" && jar=/dev/fd/9 ;; # Java treats a colon as a path separator
        *) shared_classes "$jar" aot ;;
    esac
    # shellcheck disable=SC2086 # options are words
    set -- -Dparasift.root="$root" -Dparasift.seeds="$seeds" -Dparasift.terminal="$terminal" -Dparasift.columns="$columns" \
        $options -jar "$jar" "$@"
    # shellcheck disable=SC2086
    case $classes in
        *.aot) set -- "-XX:AOTCache=$classes" $portable_aot '-Xlog:aot*=off,cds*=off:stderr' "$@" ;;
        *.jsa) set -- "-XX:SharedArchiveFile=$classes" -Xshare:auto '-Xlog:cds*=off:stderr' "$@" ;;
    esac
    # shellcheck disable=SC2086
    exec "$java" $logging $tuning "$@"
}
