# shellcheck shell=bash
# Shared by .ci/lint and .ci/test: runs suites, and prints one line for each and the output of those that fail.

logs=.build/logs
failed=()
background=()
: "${SUITE_JOBS:=$(($(nproc) > 1 ? 2 : 1))}"
mkdir -p $logs
for tool in python mongod mongodump actionlint docker-compose oxlint; do PATH=$PWD/.build/tools/$tool/bin:$PATH; done

# suite NAME COMMAND...: the last line of the command's output is shown as its summary.
suite() {
    run_and_report "$@" || failed+=("$1")
}

run_and_report() {
    local name=$1 log=$logs/$1.log start=$SECONDS result=ok report
    shift
    "$@" >"$log" 2>&1 </dev/null || result=FAILED
    # Printed at once, because another suite may end at the same time.
    report=$(
        printf '%-6s  %-18s %4d s  %s\n' $result "$name" $((SECONDS - start)) "$(tail -n 1 "$log" | cut -c 1-110)"
        grep -E '^➜ Test |: skipped' "$log" | sed 's/^/        /' || true
        [ $result = ok ] && exit
        grep -vE '^(◇|✔) ' "$log" | tail -n 200 | sed 's/^/        /' || true
        echo "        Full output: $log"
    )
    echo "$report"
    [ $result = ok ]
}

# background_suite NAME COMMAND...: like suite, but at most SUITE_JOBS of them run at a time.
background_suite() {
    while [ "$(jobs -rp | wc -l)" -ge "$SUITE_JOBS" ]; do sleep 0.2; done
    # A background job starts with SIGINT ignored, and the tests stop their servers with it.
    (
        trap - INT QUIT
        run_and_report "$@"
    ) &
    background+=("$!:$1")
}

# requires PROGRAM SUITE: fails, and reports the suite as skipped, if a program from conda-forge is missing.
requires() {
    command -v "$1" >/dev/null && return
    printf '%-6s  %-18s         %s\n' skip "$2" "$1 is not installed. Put it on PATH, or install micromamba and run this again."
    return 1
}

finish() {
    local job
    for job in "${background[@]}"; do wait "${job%%:*}" || failed+=("${job#*:}"); done
    [ ${#failed[@]} -eq 0 ] && return
    echo "Failed: ${failed[*]}"
    exit 1
}
