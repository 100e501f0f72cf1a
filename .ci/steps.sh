# Shared by the scripts in this folder, which define each step as a function named step_NAME.

# Runs the named steps in order, and prints the time of each.
run_steps() {
    local step start
    for step; do
        echo "== $step"
        start=$SECONDS
        "step_$step"
        echo "== $step took $((SECONDS - start)) s"
    done
}
