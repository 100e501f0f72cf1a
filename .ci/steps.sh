# Shared by the scripts in this folder, which define each step as a function named step_NAME.

# A temporary folder for the steps.
work=$(mktemp -d)
trap clean_up EXIT

# The time limit of each step, in seconds. It is below the GitHub workflow's, which would not name the step.
step_limit=2700
time_limit=$PWD/testing/time-limit.sh
trap 'exit 124' ALRM

# Maven is faster with large pages, which Linux may provide only on request. Options from the environment may select ZGC,
# which warns about them.
if [ -z "${MAVEN_OPTS:-}${JAVA_TOOL_OPTIONS:-}${JDK_JAVA_OPTIONS:-}${_JAVA_OPTIONS:-}" ] &&
    grep -qsF '[madvise]' /sys/kernel/mm/transparent_hugepage/enabled; then
    export MAVEN_OPTS=-XX:+UseTransparentHugePages
fi

clean_up() {
    local job
    for job in $(jobs -p); do
        kill -- "-$job" 2>/dev/null || true
    done
    rm -rf "$work"
}

# Runs the named steps in order, and prints the time of each. A step that exceeds its time limit fails.
run_steps() {
    local step start timer shell
    shell=$(exec sh -c 'echo $PPID') # unlike $$, also right in the background; macOS's bash has no BASHPID
    for step; do
        echo "== $step"
        start=$SECONDS
        sh "$time_limit" "step $step" "$step_limit" "$shell" &
        timer=$!
        disown "$timer" # or a step's `wait` would wait for it
        "step_$step"
        kill -KILL "$timer" 2>/dev/null || true
        echo "== $step took $((SECONDS - start)) s"
    done
}

# Runs the named steps in the background, in a process group that ends with the script.
start_steps() {
    set -m
    run_steps "$@" >"$work/$1.log" 2>&1 </dev/null &
    set +m
    echo $! >"$work/$1.pid"
}

# Waits for the background steps that start with the named one, prints their output, and fails if one of them did.
finish_steps() {
    local code=0
    wait "$(cat "$work/$1.pid")" || code=$?
    cat "$work/$1.log"
    return "$code"
}

# Sets PARASIFT_TEST_ENCODER to a folder with a real sentence encoder, unless it is set or the download fails.
download_encoder() {
    local name=Xenova/all-MiniLM-L6-v2 file
    [ -z "${PARASIFT_TEST_ENCODER:-}" ] || return 0
    for file in config.json tokenizer.json tokenizer_config.json onnx/model.onnx; do
        curl -fsSL --connect-timeout 20 --max-time 180 --create-dirs -o "$work/$name/$file" \
            "${HF_ENDPOINT:-https://huggingface.co}/$name/resolve/main/$file" ||
            { echo "$name cannot be downloaded; the tests with a real encoder are skipped"; return 0; }
    done
    export PARASIFT_TEST_ENCODER=$work/$name
}

install_chromium() {
    if ! command -v chromium >/dev/null && command -v apt-get >/dev/null && [ "$(id -u)" = 0 ]; then
        { apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends chromium; } \
            >/dev/null 2>&1 || echo "Chromium is unavailable; browser tests will fail"
    fi
}
