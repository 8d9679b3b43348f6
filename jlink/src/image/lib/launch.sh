# Functions of both launchers, which set $home and turn file name expansion off.

# megabytes SIZE: converts a size in Java's format (64m, 2G, a number of bytes) to megabytes. Prints
# nothing if the format is wrong.
megabytes() {
    number=${1%[kKmMgGtT]}
    case $number in '' | *[!0-9]* | ???????????????????*) return ;; esac
    number=${number#"${number%%[!0]*}"} # the shell would read it as octal
    number=${number:-0}
    case $1 in
        *[kK]) echo $((number / 1024)) ;;
        *[mM]) echo "$number" ;;
        *[gG]) echo $((number * 1024)) ;;
        *[tT]) echo $((number * 1048576)) ;;
        *) echo $((number / 1048576)) ;;
    esac
}

# machine_megabytes: the memory of the machine, or a lower limit of the control groups that this
# process is in, such as that of a container or of a systemd unit.
machine_megabytes() {
    least=0
    lower_limit /proc/meminfo
    # A unit may hide that file, and macOS has none.
    [ "$least" -gt 0 ] || least=$(/usr/sbin/sysctl -n hw.memsize) \
        || least=$(($(kernel_megabytes) * 1048576))
    [ ! -r /proc/self/cgroup ] || while IFS=: read -r _ controllers group; do
        case ,$controllers, in
            ,,) folder=/sys/fs/cgroup$group own=max inherited=none ;;
            *,memory,*) folder=/sys/fs/cgroup/memory$group own=limit_in_bytes inherited=stat ;;
            *) continue ;;
        esac
        while [ "$folder" != /sys/fs ]; do
            lower_limit "$folder/memory.$own" "$folder/memory.$inherited"
            folder=${folder%/*}
        done
    done </proc/self/cgroup
    echo $((least / 1048576))
}

# kernel_megabytes: the memory of the whole machine; 0 if that is unknown.
kernel_megabytes() {
    echo $(($(getconf _PHYS_PAGES || echo 0) * $(getconf PAGESIZE || echo 0) / 1048576))
}

# lower_limit FILE...: lowers $least to the limits in these files. That in memory.stat includes the
# groups above, which a container cannot see.
lower_limit() {
    for file in "$@"; do
        [ ! -r "$file" ] || while read -r key limit _; do
            case $key in
                MemTotal:) limit=$((limit * 1024)) ;;
                hierarchical_memory_limit) ;;
                [0-9]*) limit=$key ;;
                *) continue ;;
            esac
            # A group without a limit shows 19 digits.
            [ "${#limit}" -gt 18 ] || [ $((least > 0 && limit >= least)) = 1 ] || least=$limit
            break
        done <"$file"
    done
}

# read_limit ARGUMENT...: sets $asked to the value of --memory-limit in megabytes, from the server's
# configuration file, arguments or variable. It is empty if there is none, or if the server will
# refuse it.
read_limit() {
    asked=${ETCD_MEMORY_LIMIT-} file=${ETCD_CONFIG_FILE-} before=
    for argument in "$@"; do
        case $before in
            -memory-limit | --memory-limit) asked=$argument ;;
            -config-file | --config-file) file=$argument ;;
        esac
        case $argument in
            -memory-limit=* | --memory-limit=*) asked=${argument#*=} ;;
            -config-file=* | --config-file=*) file=${argument#*=} ;;
        esac
        before=$argument
    done
    [ -z "$file" ] || asked=$(limit_in "$file" 2>/dev/null)
    case $asked in *.* | *' '*) asked=$(exec_helper SizeInBytes "$asked" 2>/dev/null) ;; esac
    asked=${asked%[bB]}
    asked=$(megabytes "${asked%[iI]}")
    [ "${asked:-0}" -ge 128 ] || asked=
}

# limit_in FILE: lets the server read a configuration file, if that may name the limit, perhaps with
# an escape. A pipe can be read only once.
limit_in() {
    [ ! -f "$1" ] || while read -r line || [ -n "$line" ]; do
        case $line in *[Mm][Ee][Mm][Oo][Rr][Yy]* | *\\*)
            exec_helper FileMemoryLimit "$1"
        esac
    done <"$1"
}

# exec_helper CLASS ARGUMENT: replaces this subshell with a small program of the server.
exec_helper() {
    unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
    set -- -m "kv.daemon/kv.daemon.$1" "$2"
    # Only the options that the AOT cache needs: agents must not start twice.
    for option in $(options_in "$home/conf/kvd.jvm"); do
        case $option in --*=* | *ObjectHeaders) set -- "$option" "$@" ;; esac
    done
    exec "$java" -Xlog:disable -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
        ${cache:+"$cache"} "$@"
}

# size_server OPTION...: sets $collector to the file with the options of the server's garbage
# collector, and $sizes to further options. The size of the heap decides, unless an
# option selects a collector.
size_server() {
    heap= memory= percent= kind= minimum=-Xms64m
    for option in "$@"; do
        case $option in
            -Xmx*) heap=$(megabytes "${option#-Xmx}") ;;
            -XX:MaxHeapSize=*) heap=$(megabytes "${option#*=}") ;;
            -XX:MaxRAM=*) memory=$(megabytes "${option#*=}") ;;
            -XX:MaxRAMPercentage=[1-9]*) percent=${option#*=} ;;
            # These may contradict the minimum, and Java would not start.
            -Xms* | -XX:Initial[HR]* | -XX:MinHeapSize=* | @* | -XX:VMOptionsFile=*) minimum= ;;
            -XX:+UseSerialGC) kind=serial ;;
            -XX:+UseG1GC) kind=g1 ;;
            -XX:+UseParallelGC | -XX:+UseZGC | -XX:+UseShenandoahGC) kind=other ;;
        esac
    done
    memory=${memory:-$(machine_megabytes 2>/dev/null)}
    # Java knows nothing of --memory-limit. It also asks the kernel, and so misses the limit of a
    # system container.
    whole=${memory:-0}
    limited=$((whole > 0 && whole < $(kernel_megabytes 2>/dev/null)))
    if [ -n "$asked" ] && { [ "${memory:-0}" -eq 0 ] || [ "$asked" -lt "$memory" ]; }; then
        memory=$asked limited=1
    fi
    # Java itself needs so much of a small memory that the heap must do with less than half. It
    # would not accept that as a percentage.
    most=-XX:MaxRAMPercentage=50
    if [ -z "$heap$percent" ] && [ -n "$minimum" ] \
            && [ "${memory:-0}" -gt 0 ] && [ "$memory" -lt 320 ]; then
        heap=$((memory * 44 / 100))
        # The server's own objects use up the headroom of so small a heap, so connections need
        # some spare heap that the memory plan does not divide.
        spare=$((memory / 32))
        most="-Xmx$((heap + spare))m -Dkvd.heap.spare.megabytes=$spare"
    fi
    [ "$limited" = 0 ] || limit_heap
    percent=${percent:-50}
    [ -n "$heap" ] || heap=$((${memory:-0} * ${percent%%[!0-9]*} / 100))
    # The size is 0 if the memory of the machine is unknown.
    size=large
    [ "$heap" -eq 0 ] || [ "$heap" -ge 512 ] || size=small
    case $size,$kind in
        large, | large,g1) collector=@$home/conf/g1.jvm sizes=$minimum && use_huge_pages ;;
        small, | *,serial) collector=@$home/conf/serial.jvm ;;
    esac
    # Java has no option for a young generation that is relative to the heap.
    [ "$size" = large ] || [ "$heap" -ge 256 ] || sizes=-Xmn$((heap * 23 / 100))m
    sizes="$sizes $most"
    [ "${memory:-0}" -eq 0 ] || size_outside_heap
}

# use_huge_pages: adds the option to $sizes if Linux gives such pages on request. They save about a
# tenth of the CPU time of a light load, for 12 MB. Elsewhere Java would warn, or refuse the option.
use_huge_pages() {
    modes=/sys/kernel/mm/transparent_hugepage/enabled
    [ ! -r "$modes" ] || read -r modes <"$modes"
    case $modes in *'[madvise]'*) sizes="$sizes -XX:+UseTransparentHugePages" ;; esac
}

# limit_heap: sets the heap that Java would choose if the machine had $memory, and not $whole.
limit_heap() {
    initial=0 whole=$((whole > memory ? whole : memory))
    # shellcheck disable=SC2086
    read_shares ${JAVA_TOOL_OPTIONS-} ${JDK_JAVA_OPTIONS-} $most "@$home/conf/kvd.jvm" \
        ${options-} ${_JAVA_OPTIONS-}
    # The first size stays a percentage, which cannot contradict other options.
    options="${options-} -XX:InitialRAMPercentage=$((initial * memory / whole))e-4"
    [ -z "$heap" ] || return 0
    # Java takes half of a small memory, and else at least 125 MB.
    largest=$(((memory * (memory < 250 ? 500000 : share) + 999999) / 1000000))
    [ "$memory" -lt 250 ] || [ "$largest" -ge 125 ] || largest=125
    if [ -n "$minimum" ] && [ "$largest" -lt 30000 ]; then
        most="$most -Xmx${largest}m"
    else
        # Unlike -Xmx, this yields to a larger -Xms, and to the limit of compressed pointers.
        most="$most -XX:ErgoHeapSizeLimit=${largest}m"
    fi
}

# read_shares OPTION...: sets $share and $initial to the largest and the first size of the heap, in
# millionths of the memory.
read_shares() {
    for option in "$@"; do
        # shellcheck disable=SC2046
        case $option in
            -XX:MaxRAMPercentage=*) share=$(printf %.0f "${option#*=}e4") ;;
            -XX:InitialRAMPercentage=*) initial=$(printf %.0f "${option#*=}e4") ;;
            @* | -XX:VMOptionsFile=*)
                [ ! -f "${option#*[@=]}" ] || read_shares $(options_in "${option#*[@=]}") ;;
        esac
    done
}

# size_outside_heap: adds the options for the rest of the process to $sizes.
size_outside_heap() {
    # Without --memory-limit, a heap that leaves most of the memory free stands for a small server.
    enough=$((heap < 128 ? 256 : 2 * heap))
    [ -n "$asked" ] || [ "$memory" -le "$enough" ] || memory=$enough
    sizes="$sizes -Dkvd.memory.megabytes=$memory"
    # Java and the C library size these by the processors, of which a small container may see many.
    if [ "$memory" -lt 4096 ]; then
        export MALLOC_ARENA_MAX="${MALLOC_ARENA_MAX:-$((memory / 512 + 1))}"
    fi
    # The C library would keep large blocks that RocksDB and Netty have freed.
    [ "$memory" -ge 1024 ] || export MALLOC_MMAP_THRESHOLD_="${MALLOC_MMAP_THRESHOLD_:-131072}"
    [ "$memory" -ge 2048 ] || sizes="$sizes -XX:CICompilerCount=2"
    # The C library keeps memory that RocksDB and the JIT compiler have freed, unless it is told to
    # return it.
    sizes="$sizes -XX:TrimNativeHeapInterval=$((memory < 1024 ? 1000 : 20000))"
    # The compiler takes up to 20 MB for a method with much inlined code. One that exceeds the limit
    # keeps the code of the simpler compiler.
    [ "$memory" -ge 512 ] \
        || sizes="$sizes -XX:CompileCommand=quiet -XX:CompileCommand=MemLimit,*.*,7m"
}

# options_in FILE: the options in a file, without its comments.
options_in() {
    while read -r line || [ -n "$line" ]; do
        printf '%s ' "${line%%#*}"
    done <"$1"
}

# keep_last_collector OPTION...: adds to $options what turns off all garbage collectors but the last
# one that is selected. Java would refuse two.
keep_last_collector() {
    last=
    for option in "$@"; do
        case $option in
            *SystemGC) ;;
            -XX:+Use*GC) last=$option ;;
        esac
    done
    [ -z "$last" ] || for other in Serial Parallel G1 Shenandoah Z; do
        [ "$last" = "-XX:+Use${other}GC" ] || options="$options -XX:-Use${other}GC"
    done
}

# size_shell OPTION...: raises the shell's largest heap in $options to the first size, if that is
# larger. No option can undo a first size in _JAVA_OPTIONS, which Java reads last.
size_shell() {
    first= heap=
    for option in "$@"; do
        case $option in
            -Xms*) first=$(megabytes "${option#-Xms}") ;;
            -XX:InitialHeapSize=* | -XX:MinHeapSize=*) first=$(megabytes "${option#*=}") ;;
            -Xmx*) heap=$(megabytes "${option#-Xmx}") ;;
            -XX:MaxHeapSize=*) heap=$(megabytes "${option#*=}") ;;
        esac
    done
    [ -z "$heap" ] || [ "${first:-0}" -le "$heap" ] || options="$options -Xmx$((first + 1))m"
}

# run_java ARGUMENT...: replaces this shell with Java and its options.
run_java() {
    # shellcheck disable=SC2086
    exec "$java" ${collector:+"$collector"} $sizes "@$home/conf/$name.jvm" \
        ${cache:+"$cache"} $options "$@"
}

# try_java_opts: names JAVA_OPTS if Java is going to refuse its options. The variable may have been
# set for another program, and Java names only those that it reads itself.
try_java_opts() {
    trial=--dry-run
    # Agents and recordings must not start twice, so then Java only parses the options.
    case " $all" in
        *-agent* | *-javaagent* | *-Xrun* | *-Dcom.sun.management* | *Recording* | *-XX:AOT* \
            | *OptionsFile* | *[[:space:]]@*) trial=-Xinternalversion ;;
    esac
    (run_java -XX:-AlwaysPreTouch "$trial" -m "$main") </dev/null >/dev/null 2>&1 ||
        echo "kvd: Java refuses its options, which include those in JAVA_OPTS. If that variable" \
            "is meant for other programs, set KVD_JVM_OPTS, which replaces it even if empty." >&2
}

# launch NAME MODULE/CLASS OPTIONS ARGUMENT...: replaces this shell with Java, so that signals reach
# the program directly.
launch() {
    name=$1 main=$2 options=$3
    shift 3
    # If a standard stream is closed, Java would use its number for the next file that it opens.
    { true 9<&0; } 2>/dev/null || exec </dev/null
    { true 9>&1; } 2>/dev/null || exec >/dev/null
    { true 9>&2; } || exec 2>/dev/null
    given="$options ${JDK_JAVA_OPTIONS-} ${JAVA_TOOL_OPTIONS-} ${_JAVA_OPTIONS-}"
    # The AOT cache. If Java cannot use it, because of a heap above 32 GB or other options, it logs
    # the reason and starts without it. But it refuses to start with a cache and one of the options
    # below.
    cache=
    case " $given" in
        *" -Xshare"* | *" -XX:AOT"* | *" -XX:SharedArchiveFile"*) ;;
        *) [ ! -f "$home/lib/$name.aot" ] || cache=-XX:AOTCache=$home/lib/$name.aot ;;
    esac
    # The locale decides how Java decodes arguments and file names, which digits it writes, and the
    # language of the system's error messages. All of these must be the same for every user.
    case ${OSTYPE-} in
        darwin*) export LC_ALL=en_US.UTF-8 ;; # older versions of macOS lack C.UTF-8
        *) export LC_ALL=C.UTF-8 ;;
    esac
    unset LANGUAGE # GNU's C library prefers it to LC_ALL
    # A process has the name of the file that was run. libexec has links to Java for this.
    java=$home/libexec/${KVD_PROCESS_NAME-}
    [ -f "$java" ] || java=$home/bin/java
    unset KVD_PROCESS_NAME
    collector= sizes=
    # In the order in which Java reads the options: the last one counts.
    # shellcheck disable=SC2086
    if [ "$name" = kvd ]; then
        all="${JAVA_TOOL_OPTIONS-} ${JDK_JAVA_OPTIONS-} $(options_in "$home/conf/kvd.jvm")"
        all="$all $options ${_JAVA_OPTIONS-}"
        read_limit "$@"
        size_server $all
        keep_last_collector $all
        [ -n "${KVD_JVM_OPTS+set}" ] || [ -z "${JAVA_OPTS-}" ] || try_java_opts
    elif [ -n "$options${_JAVA_OPTIONS-}" ]; then
        all="$(options_in "$home/conf/kvsh.jvm") $options ${_JAVA_OPTIONS-}"
        size_shell $all
        keep_last_collector $all
    fi
    run_java -m "$main" "$@"
}
