# shellcheck shell=sh
# For the build steps that run the image's programs.

# The settings of a server or client on this machine must not reach them.
for variable in $(env | sed -nE 's/^((ETCD|ETCDCTL|KVD|KVSH)_[A-Za-z0-9_]*)=.*/\1/p'); do
    unset "$variable"
done
unset JAVA_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS

# macOS has no timeout. Its callers are subshells, which the program replaces.
if ! command -v timeout >/dev/null 2>&1; then
    timeout() {
        shift
        exec "$@"
    }
fi

# address LOG TEXT: the listen address in the line of a JSON log with this text.
address() {
    sed -n "s/.*$2.*\"address\":\"\([^\"]*\)\".*/\1/p" "$1" | head -n 1
}

# await_ready LOG PID: waits until the server is ready. Fails if it ends, or after two minutes.
await_ready() {
    tries=0
    until grep -qs 'start-up plan' "$1"; do
        kill -0 "$2" 2>/dev/null && [ "$tries" -lt 600 ] || return 1
        sleep 0.2
        tries=$((tries + 1))
    done
}
