#!/bin/sh
# Runs kvsh, kvd or etcdctl with the certificate in this folder, as in: ./run kvsh status
# It refuses settings with which the cluster's authority would not verify the server.
here=$(dirname -- "$(readlink -f -- "$0")")
members='@ENDPOINTS@'

# refuse SETTING NEXT_STEP
refuse() {
    printf 'Error: %s could reach a server outside the cluster of %s: %s\n' "$1" "$here" "$2" >&2
    exit 1
}

# require_tls ENDPOINTS SOURCE NEXT_STEP. With a certificate, HOST:PORT means https.
require_tls() {
    rest=$1,
    while [ -n "$rest" ]; do
        case ${rest%%,*} in
            https://*) ;;
            */* | *unix:* | *unixs:*) refuse "${rest%%,*} in $2" "$3" ;;
        esac
        rest=${rest#*,}
    done
}

# KVD_RUN makes kvd's commands read the other variables too.
export KVD_RUN=1 ETCDCTL_ENDPOINTS="${ETCDCTL_ENDPOINTS:-$members}"
export ETCDCTL_CACERT="$here/ca.pem" ETCDCTL_CERT="$here/user.pem" ETCDCTL_KEY="$here/user.key"
[ $# -gt 0 ] || set -- kvsh

# A flag replaces its variable, because etcdctl refuses to get both.
previous=
for argument; do
    [ "$previous" != --endpoints ] || argument=--endpoints=$argument
    case $argument in
        --) break ;;
        --endpoints=*)
            require_tls "${argument#*=}" --endpoints "use https, as in $members"
            unset ETCDCTL_ENDPOINTS ;;
        --cacert | --cacert=*) unset ETCDCTL_CACERT ;;
        --cert | --cert=*) unset ETCDCTL_CERT ;;
        --key | --key=*) unset ETCDCTL_KEY ;;
        --insecure-skip-tls-verify=false) ;;
        --insecure-skip-tls-verify* | --discovery-srv*) refuse "$argument" "leave it out" ;;
        -d*) case ${1##*/} in kvsh | etcdctl) refuse "$argument" "leave it out" ;; esac ;;
    esac
    previous=$argument
done

require_tls "${ETCDCTL_ENDPOINTS-}" ETCDCTL_ENDPOINTS "unset the variable"
[ -z "${ETCDCTL_DISCOVERY_SRV-}" ] || refuse ETCDCTL_DISCOVERY_SRV "unset the variable"
[ "${ETCDCTL_INSECURE_SKIP_TLS_VERIFY:-false}" = false ] ||
    refuse ETCDCTL_INSECURE_SKIP_TLS_VERIFY "unset the variable"

if ! command -v -- "$1" >/dev/null; then
    printf 'Error: %s was not found: add its folder to PATH. %s\n' "$1" \
        "kvd and kvsh are in the folder bin of kvd's installation." >&2
    exit 127
fi
exec "$@"
