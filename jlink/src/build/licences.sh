#!/bin/sh
# Collects the licence texts of libraries, in one folder for each: those in its jar, and those that
# licences.txt lists for it. Fails if a library has none.
# Arguments: the folder with the jars, the folder with the texts from them, the folder to fill.
set -eu
jars=$1 unpacked=$2 legal=$3
listed=$(dirname "$0")/../licences
missing=
for jar in "$jars"/*.jar; do
    artifact=$(basename "$jar" .jar)
    case $artifact in kv.*) continue ;; esac
    to=$legal/$artifact
    mkdir -p "$to"
    name=$(printf '%s\n' "$artifact" | sed 's/-[0-9][0-9.]*.*$//')
    from=$unpacked/$name-jar
    if [ -d "$from" ]; then
        find "$from" -type f -exec cp {} "$to/" \;
    fi
    texts=$(sed -e 's/#.*//' "$listed/licences.txt" \
        | while read -r pattern files; do
            # shellcheck disable=SC2254
            case $name in $pattern) printf '%s\n' "$files"; break ;; esac
        done)
    for text in $texts; do
        cp "$listed/$text" "$to/"
    done
    if [ -z "$(ls -A "$to")" ]; then
        missing="$missing $artifact"
        rmdir "$to"
    fi
done
if [ -n "$missing" ]; then
    echo "no licence text for:$missing" >&2
    echo "add a line to jlink/src/licences/licences.txt" >&2
    exit 1
fi
