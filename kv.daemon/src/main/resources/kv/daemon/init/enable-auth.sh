#!/bin/sh
# Adds the user root, asks for its password, and turns authentication on.
run=$(dirname -- "$(readlink -f -- "$0")")/run
"$run" kvsh user get root >/dev/null 2>&1 || "$run" kvsh user add root || exit
exec "$run" kvsh auth enable
