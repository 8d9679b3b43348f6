# shellcheck shell=bash
# What .ci/run and .ci/long share: timed steps, the installation of programs, Maven, and the summary.
# It is sourced in the root of the repository.
work=$(mktemp -d) || exit 1
# An installation that is cut off would leave the machine's packages broken.
trap 'wait; rm -rf "$work"' EXIT
mkdir "$work/bin"
PATH=$work/bin:$PATH
: >"$work/classes"
: >"$work/problems"
total=0 failed=0 skipped=0
# The folder of each module that gets the reports of run_tests.
output=target

say() { printf '\n== %s\n' "$*"; }
die() { printf 'ci: %s\n' "$*" >&2; exit 1; }

# problem TEXT: notes why the run fails, for the summary.
problem() {
    echo "$*" | tee -a "$work/problems" >&2
    return 1
}

# step TITLE COMMAND...: runs a command, and notes its time.
step() {
    local title=$1 start=$SECONDS status
    shift
    say "$title"
    "$@"
    status=$?
    printf '%6d s  %s\n' $(( SECONDS - start )) "$title" >>"$work/times"
    return "$status"
}

# package:program; the package is installed if the program is missing
debian_programs='etcd-server:etcd etcd-client:etcdctl chromium:chromium tmux:tmux curl:curl
    strace:strace util-linux:prlimit shellcheck:shellcheck
    iproute2:ip openssl:openssl prometheus:promtool locales:locale-gen nginx:nginx'

install_debian_packages() {
    local missing=() pair policy=/usr/sbin/policy-rc.d made=
    for pair in $debian_programs; do
        command -v "${pair#*:}" >/dev/null || missing+=("${pair%%:*}")
    done
    [ "${#missing[@]}" -gt 0 ] || return 0
    echo "installing: ${missing[*]}"
    # Prevents the packages from starting their services.
    if [ ! -e "$policy" ]; then
        printf '#!/bin/sh\nexit 101\n' >"$policy" && chmod +x "$policy" && made=yes
    fi
    apt-get -q update >/dev/null 2>&1
    DEBIAN_FRONTEND=noninteractive apt-get -q -y install --no-install-recommends "${missing[@]}" \
        >"$work/apt.log" 2>&1 || tail -n 20 "$work/apt.log" >&2
    [ -z "$made" ] || rm -f "$policy"
    for pair in $debian_programs; do
        command -v "${pair#*:}" >/dev/null \
            || problem "${pair#*:} is missing: install the Debian package ${pair%%:*}" || return
    done
}

# provide PROGRAM VARIABLE PACKAGE: puts a program that Debian lacks on the PATH. It is the one in
# the variable, or else the one on the PATH, or else that of conda-forge's package.
provide() {
    local program=$1 variable=$2 package=$3 path
    path=${!variable:-$(command -v "$program")}
    if [ -z "$path" ] && command -v micromamba >/dev/null; then
        path=$work/$package/bin/$program
        [ -x "$path" ] || micromamba create -q -y -p "$work/$package" -c conda-forge "$package" \
            >"$work/conda.log" 2>&1 || tail -n 20 "$work/conda.log" >&2
    fi
    [ -x "$path" ] || problem "$program is missing: set $variable to its path, or install" \
        "micromamba, which takes it from conda-forge's $package" || return
    [ "$path" = "$work/bin/$program" ] || ln -sf "$(realpath -s "$path")" "$work/bin/$program"
}

has_nodejs() {
    command -v npm >/dev/null && node -e 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)'
}

has_python() { python3 -c 'import ensurepip, sys; sys.exit(sys.version_info < (3, 15))' 2>/dev/null; }

# provide_version PACKAGE VERSION PROGRAM...: puts the programs of conda-forge's package on the PATH,
# unless the function has_PACKAGE accepts the installed ones. Those of Debian are too old.
provide_version() {
    local package=$1 version=$2 program
    shift 2
    "has_$package" && return
    if micromamba create -q -y -p "$work/$package" -c conda-forge "$package=$version" \
        >"$work/conda.log" 2>&1; then
        for program; do ln -s "$work/$package/bin/$program" "$work/bin"; done
        hash -r
    else
        tail -n 20 "$work/conda.log" >&2
    fi
    "has_$package" || problem "$1 is missing or too old: install $package $version, or" \
        "micromamba, which takes it from conda-forge"
}

provide_interpreters() { provide_version nodejs 26 node npm && provide_version python 3.15 python3; }

# Sets $jdk21 to the home of a JDK 21: the one in KVD_JDK_21, or else that of conda-forge.
provide_jdk21() {
    jdk21=${KVD_JDK_21:-$work/openjdk/lib/jvm}
    if [ -z "${KVD_JDK_21-}" ] && [ ! -d "$jdk21" ] && command -v micromamba >/dev/null; then
        micromamba create -q -y -p "$work/openjdk" -c conda-forge openjdk=21 \
            >"$work/conda.log" 2>&1 || tail -n 20 "$work/conda.log" >&2
    fi
    [[ $("$jdk21/bin/javac" -version 2>/dev/null) == "javac 21"* ]] \
        && jdk21=$(realpath -s "$jdk21") && return
    problem "a JDK 21 is missing: set KVD_JDK_21 to its home, or install micromamba, which takes" \
        "it from conda-forge's openjdk"
}

find_jdk25() {
    local home
    for home in "${JAVA_HOME_25_X64:-}" "${JAVA_HOME:-}" /usr/lib/jvm/* /opt/java/* /opt/jdk*; do
        if [ -x "$home/bin/javac" ] && grep -q '^JAVA_VERSION="25' "$home/release" 2>/dev/null; then
            echo "$home"
            return
        fi
    done
    die "there is no JDK 25: set JAVA_HOME to one"
}

jdk=$(find_jdk25) || exit 1

# The compiler keeps the classes of an earlier step; by default it compiles again when a step
# takes the other modules as jars instead of folders, or the reverse.
mvnw() { JAVA_HOME=$jdk ./mvnw -B -ntp -Dmaven.compiler.useIncrementalCompilation=false "$@"; }

# run_tests TAGS ARGUMENT...: runs Maven with the tests that match an expression of JUnit tags, and
# counts them. A test whose program is missing fails. A failure is noted for the summary, and does
# not keep the tests of later modules from running.
run_tests() {
    local tags=$1 before=$total status
    shift
    find . -type d -name '*-reports' -path "*/$output/*" -prune -exec rm -rf {} +
    mvnw -fae -Dmaven.test.failure.ignore -Dkvd.ci=true -Dkvd.test.excluded="!($tags)" \
        -Dkvd.test.output="$output" -DtempDir="surefire-${output##*/}" "$@"
    status=$?
    count_reports
    [ "$status" -eq 0 ] || problem "Maven has failed with the tags $tags" || return
    # The classes that .ci/long has selected by name may have all their tests in other parts.
    [[ $total -gt $before || ${names-} == *[[:upper:]]* ]] || problem "no test has the tags $tags"
}

attribute() { [[ $1 =~ \ $2=\"([^\"]*) ]] && echo "${BASH_REMATCH[1]}"; }

# failures_in REPORT CLASS: prints the first failures of a test class, with the lines of that class.
# The summary needs them, because often only the end of the output is kept.
failures_in() {
    awk -v frame="$2" '/<testcase / { test = $2 }
        /<(failure|error)[ >]/ { inside = 1; print "  " test, substr($0, 1, 500) }
        inside && (/^Caused by/ || index($0, frame)) { print substr($0, 1, 300) }
        /<\/(failure|error|testcase)>/ { inside = 0 }' "$1" | sed -n 1,15p
}

# Adds to $total, $failed and $skipped, and notes the time of each class.
count_reports() {
    local report suite name broken left_out
    while IFS= read -r report; do
        suite=$(grep -m1 -o '<testsuite [^>]*' "$report") || continue
        name=$(attribute "$suite" name)
        broken=$(( $(attribute "$suite" failures) + $(attribute "$suite" errors) ))
        left_out=$(attribute "$suite" skipped)
        total=$(( total + $(attribute "$suite" tests) ))
        failed=$(( failed + broken ))
        skipped=$(( skipped + left_out ))
        echo "$(attribute "$suite" time) $name" >>"$work/classes"
        [ "$broken" -eq 0 ] || problem "failed: $name"$'\n'"$(failures_in "$report" "$name")"
        [ "$left_out" -eq 0 ] || problem "skipped, although its programs are installed: $name"
    done < <(find . -path "*/$output/*-reports/TEST-*.xml" | sort)
}

summarize_times() {
    say "the 20 slowest test classes"
    LC_ALL=C sort -rn "$work/classes" | awk 'NR <= 20 { printf "%6d s  %s\n", $1, $2 }'
    say "steps"
    cat "$work/times"
    printf '%6d s  in all\n' "$SECONDS"
}

# Prints the problems and the numbers of tests, and fails if there was a problem.
summarize_result() {
    say "result"
    cat "$work/problems"
    echo "$(( total - failed - skipped )) passed, $failed failed, $skipped skipped"
    [ ! -s "$work/problems" ]
}
