#!/bin/bash
# Publishes a release with .ci/release to a registry on loopback, and reads it back as a user does.
# Ends with "ok". The argument is the folder of packages from a build with -Ppackages.
#
# Three things are stand-ins: gh, which writes the release page to a folder, the build for the
# other processor, which is a renamed copy, and the website, which is one page.
#
# Needs root, buildah, docker-registry, helm, curl, jq, openssl, and debootstrap with a mirror.
set -euE -o pipefail
trap 'echo "line $LINENO has failed" >&2' ERR
packages=$(realpath "${1:?name the folder of the packages}")
root=$(cd "$(dirname "$0")/.." && pwd)
for program in buildah docker-registry helm curl jq openssl debootstrap; do
    command -v $program >/dev/null || { echo "install $program" >&2; exit 1; }
done
# shellcheck source=container-base.sh
. "$root/tests/container-base.sh"
cd "$work"
version=$(sed -n 's/.* kvd-\(.*\)-maven.zip$/\1/p' "$packages/SHA256SUMS")
own=$(dpkg --print-architecture) other=arm64
[ "$own" = amd64 ] || other=amd64
release=$work/clone/.ci/release
chart_file=clone/jlink/deploy/chart/Chart.yaml

create_clone() {
    git init --quiet --initial-branch=main clone
    tar -C "$root" -c .ci pom.xml jlink/{Dockerfile,deploy,src} | tar -C clone -x
    printf '%s\n' "## $version" '[new](docs/a.md#b), [site](https://example.org)' \
        '## 0.0.1' 'earlier change' >clone/CHANGELOG.md
    git -C clone add .
    git -C clone -c user.name=test -c user.email=test@localhost commit --quiet --message test
    git -C clone tag "v$version"
}

start_registry() {
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=registry \
        -addext subjectAltName=IP:127.0.0.1 -keyout registry.key -out registry.pem 2>/dev/null
    cat >registry.yaml <<END
version: 0.1
storage: {filesystem: {rootdirectory: "$work/registry"}}
http: {addr: "127.0.0.1:0", tls: {certificate: registry.pem, key: registry.key}}
END
    docker-registry serve registry.yaml >registry.log 2>&1 &
    until REGISTRY=$(grep -soP 'listening on \K[0-9.:]+' registry.log || true); [ "$REGISTRY" ]; do
        kill -0 $! || { cat registry.log; exit 1; }
        sleep 0.2
    done
    export REGISTRY SSL_CERT_FILE=$work/registry.pem
    export GITHUB_SERVER_URL=https://example.org GITHUB_REPOSITORY=Some-Owner/Fork
    image=$REGISTRY/some-owner/fork
}

install_gh() {
    mkdir bin page
    echo '[]' >releases.json
    cat >bin/gh <<'END'
#!/bin/bash -e
[ "$1" != api ] || exec jq -r "${@: -1}" releases.json
echo "[{\"tag_name\": \"$3\", \"draft\": false}]" >releases.json
for argument in "$@"; do
    [ ! -f "$argument" ] || cp "$argument" page
done
END
    chmod +x bin/gh
    PATH=$work/bin:$PATH
}

# The Dockerfile refuses the packages of a test build, which differ only in their training.
copy_packages() {
    local tarball=kvd-$version-linux-$own.tar.gz
    mkdir packages unpacked
    cp "$packages"/kvd[-_]"$version"[-_]* packages
    tar -C unpacked --exclude=for-tests.txt -xzf "packages/$tarball"
    tar -C unpacked -c "${tarball%.tar.gz}" | gzip -1 >"packages/$tarball"
    (cd packages && sha256sum kvd* >SHA256SUMS)
    touch packages/kvd-0.0.1-maven.zip # left by an earlier build
}

imitate_other_processor() {
    local file target container
    mkdir "built/$other"
    for file in "built/$own"/kvd*; do
        cp "$file" "${file//$own/$other}"
    done
    sed "s/$own/$other/" "built/$own/SHA256SUMS" >"built/$other/SHA256SUMS"
    for target in kvd etcd bitnami; do
        container=$(buildah from scratch)
        buildah config --arch "$other" --label "target=$target" "$container"
        buildah commit --quiet --rm "$container" "oci:built/$other/images:$target"
    done
}

registry_get() {
    curl --silent --show-error --fail --noproxy '*' --cacert registry.pem \
        --header 'Accept: application/vnd.oci.image.index.v1+json' "https://$REGISTRY/v2/$1"
}

# check_published TAG USER: the image is there for both processors, has the listed digest, and runs.
check_published() {
    registry_get "some-owner/fork/manifests/$1" >index.json
    jq -e '[.manifests[].platform | .os + "/" + .architecture] | sort
        == ["linux/amd64", "linux/arm64"]' index.json
    grep -xF "$(sha256sum index.json | cut -d ' ' -f 1)  $image:$1" page/IMAGE-DIGESTS
    buildah pull --quiet "$image:$1"
    buildah inspect --type image "$image:$1" | jq -e '.OCIv1.config.Labels
        | .["org.opencontainers.image.source"] == "https://example.org/Some-Owner/Fork"'
    check_image "$image:$1" "$2" etcdctl
}

say "tags that must not be released"
create_clone
"$release" check "v$version"
fails_with 'vX.Y.Z' "$release" check "v$version-rc1"
fails_with 'set it to 99.0.0' "$release" check v99.0.0
git -C clone tag v0.0.1
fails_with 'raise version' "$release" check "v$version"
sed -i 's/^version: .*/version: 99.1.0/' $chart_file
"$release" check "v$version"
sed -i "s/^## $version/## Unreleased/" clone/CHANGELOG.md
fails_with CHANGELOG.md "$release" check "v$version"
sed -i 's/^appVersion: .*/appVersion: "0.0.1"/' $chart_file
fails_with appVersion "$release" check "v$version"
git -C clone checkout --quiet .

create_base_image
start_registry
install_gh

say "the build"
copy_packages
"$release" build packages built

say "an incomplete or damaged build publishes nothing"
fails_with 'run the step manual' "$release" collect built files
fails_with docs-site/build "$release" manual site built
mkdir site
echo manual >site/index.html
"$release" manual site built
fails_with "repeat the build for $other" "$release" collect built files
imitate_other_processor
truncate --size=+1 "built/$other"/*.deb
fails_with damaged "$release" collect built files
truncate --size=-1 "built/$other"/*.deb
"$release" collect built files
fails_with 'push first' "$release" announce files
rm releases.json # gh cannot say whether the release exists
fails_with releases.json "$release" push built files
registry_get _catalog | jq -e '.repositories == []'

say "a run can be repeated until the release is published"
echo '[]' >releases.json
"$release" push built files
echo "[{\"tag_name\": \"v$version\", \"draft\": true}]" >releases.json
"$release" push built files
"$release" announce files
fails_with 'already published' "$release" push built files

say "the release page"
(cd page && sha256sum --check SHA256SUMS)
# The image has only some files of this library, and no jar.
grep -q ace-builds page/*.cdx.json
diff <(cut -d ' ' -f 3 page/SHA256SUMS | sort) <(printf '%s\n' IMAGE-DIGESTS \
    "kvd-$version"-{maven.zip,manual.tar.gz,linux-{amd64,arm64}.{tar.gz,cdx.json}} \
    "kvd_$version"_{amd64,arm64}.deb "kvd-chart-$(sed -n 's/^version: //p' $chart_file).tgz" | sort)
[ "$(tar -xOzf "page/kvd-$version-manual.tar.gz" "kvd-$version-manual/index.html")" = manual ]
grep -F "Owner/Fork/blob/v$version/docs/a.md#b), [site](https://example.org)" page/notes.md
[[ $(<page/notes.md) != *'earlier change'* ]]
# The store has no authentication, so the page has the guide's command, which binds to loopback.
guide=$(grep -o 'docker run .* --publish 127.0.0.1:.* ' "$root/docs/kubernetes.md")
[ "$(grep 'docker run' page/notes.md)" = "$guide$image:$version" ]

say "the chart, by the command on the release page"
read -ra chart < <(sed -n 's/^helm install kvd //p' page/notes.md)
export HELM_CACHE_HOME=$work/helm
helm pull "${chart[@]}"
cmp kvd-*.tgz page/kvd-chart-*.tgz
[ "$(helm template kvd kvd-*.tgz | sed -n 's/^ *image: //p' | sort -u)" = "\"$image:$version\"" ]

say "the images, from the registry alone"
buildah rmi --all --force >/dev/null
check_published "$version" 10001
check_published "$version-etcd" 0
check_published "$version-bitnami" 1001

printf '\nok\n'
