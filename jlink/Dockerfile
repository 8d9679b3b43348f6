# The three container images; see docs/kubernetes.md. In the root of the repository, these commands
# build kvd from source, and need no Java on the host:
#
#   docker build --file jlink/Dockerfile --tag kvd .
#   docker build --file jlink/Dockerfile --target etcd --tag kvd:etcd .
#   docker build --file jlink/Dockerfile --target bitnami --tag kvd:bitnami .
#
# With the folder jlink as the context, the images take the result of `./mvnw`:
#
#   docker build --tag kvd jlink
#
# Docker's legacy builder and Buildah read this file too, so it uses no extension of BuildKit.

# Picks the few files that the downloads depend on, so that other changes leave them in the cache.
# Those include any file that Maven's options name. With the context jlink, it picks nothing.
FROM docker.io/library/debian:trixie-slim AS inputs
ARG MAVEN_ARGS
ARG MAVEN_OPTS
WORKDIR /context
COPY . .
RUN set -e; \
    if grep -qsP '\r$' mvnw src/container/etcd; then \
        echo "The scripts have Windows line endings (CRLF). Build from a new git clone." >&2; \
        exit 1; \
    fi; \
    mkdir /for-jdk /for-maven; \
    touch /for-jdk/.keep /for-maven/.keep; \
    if [ -f mvnw ]; then \
        cp mvnw /for-jdk; \
        cp -R .mvn /for-maven; \
        find . -name src -prune -o -name '*.xml' -exec cp --parents -t /for-maven {} +; \
        for word in $(echo " $MAVEN_ARGS $MAVEN_OPTS" | sed 's,=, ,g; s,/context/,,g'); do \
            [ ! -f "./$word" ] || cp --parents "./$word" /for-maven; \
        done; \
    fi

FROM docker.io/library/debian:trixie-slim AS downloads
WORKDIR /context
COPY --from=inputs /for-jdk .
RUN set -e; \
    if [ -f mvnw ]; then \
        apt-get update; \
        mkdir -p /usr/share/man/man1; \
        apt-get install --yes --no-install-recommends curl openjdk-25-jdk-headless; \
    fi
ARG MAVEN_ARGS
ARG MAVEN_OPTS
ARG MVNW_REPOURL
COPY --from=inputs /for-maven .
# A build without sources also fetches what only a plugin's settings name, unlike go-offline.
# Maven fetches protoc only if there is a file to compile.
RUN set -e; \
    if [ -f mvnw ]; then \
        mkdir -p kv.api/src/main/protobuf; \
        echo 'syntax = "proto3";' >kv.api/src/main/protobuf/empty.proto; \
        MAVEN_ARGS="-B -q -Dmaven.main.skip -Dexec.skip -Dimage.untrained -Dmoditect.skip $MAVEN_ARGS" \
            sh ./mvnw; \
        rm -r kv.api/src; \
        find . -name target -prune -exec rm -r {} +; \
    fi

# With either context, this stage ends with target/kvd and src/container in /context.
FROM downloads AS build
ARG MAVEN_ARGS
ARG MAVEN_OPTS
ARG MVNW_REPOURL
COPY . .
RUN set -e; \
    if [ -f mvnw ]; then \
        LC_ALL=C.UTF-8 MAVEN_ARGS="-B -ntp $MAVEN_ARGS" sh ./mvnw; \
        mkdir -p src target; \
        cp -R jlink/src/container src; \
        mv jlink/target/kvd target; \
        rm -rf jlink/target; \
    fi; \
    mkdir -p target/kvd; \
    find target/kvd ! -type l ! -perm 644 ! -perm 755 -exec chmod u=rwX,go=rX {} +

FROM docker.io/library/debian:trixie-slim AS files

# The system's authorities are trusted where no flag names others.
RUN apt-get update && apt-get install --yes --no-install-recommends ca-certificates \
    && rm -r /var/lib/apt/lists
COPY --from=build /context/target/kvd /usr/lib/kvd
# Refuses the image of `mvn verify`, which is not fully trained, and a program that cannot run here.
RUN ! cat /usr/lib/kvd/lib/for-tests.txt 2>/dev/null || exit 1; \
    /usr/lib/kvd/bin/kvd --version || { \
        echo "jlink/target/kvd is missing, or was not built for Linux with glibc on $(uname -m)."; \
        echo "Build from source instead, in the root of the repository:"; \
        echo "  docker build --file jlink/Dockerfile --tag kvd ."; \
        exit 1; \
    } >&2
COPY --from=build /context/src/container/etcd /usr/local/bin/
RUN cd /usr/local/bin && chmod 755 etcd && ln -s etcd etcdctl && ln -s etcd etcdutl \
    && ln -s /usr/lib/kvd/bin/kvd /usr/lib/kvd/bin/kvsh .
EXPOSE 2379 2380

# No entry point, because manifests name the program. No flags and no ETCD_* variables, because a
# flag together with its variable is an error.
CMD ["/usr/local/bin/etcd"]

# For manifests that were written for etcd's image. They rely on its user, root, to read their keys
# and volumes, and on its folders.
FROM files AS etcd
# With WORKDIR alone, Buildah leaves the folders out of the image.
RUN mkdir /var/etcd /var/lib/etcd
WORKDIR /var/lib/etcd

# For Compose files that were written for Bitnami's image: its user, folders and scripts. The
# folders belong to the group root, so that another user ID works too. Health checks use curl.
FROM files AS bitnami
COPY --from=build /context/src/container/bitnami /opt/bitnami/scripts/etcd/entrypoint.sh
RUN apt-get update && apt-get install --yes --no-install-recommends curl \
    && rm -r /var/lib/apt/lists \
    && cd /opt/bitnami/scripts/etcd && chmod 755 entrypoint.sh \
    && ln -s entrypoint.sh run.sh && ln -s entrypoint.sh healthcheck.sh \
    && install --directory --mode 775 --owner 1001 --group root \
        /bitnami/etcd /bitnami/etcd/data /opt/bitnami/etcd \
    && ln -s /usr/local/bin /opt/bitnami/etcd/bin
USER 1001
WORKDIR /opt/bitnami/etcd
ENTRYPOINT ["/opt/bitnami/scripts/etcd/entrypoint.sh"]
CMD ["/opt/bitnami/scripts/etcd/run.sh"]

# The default: a user without rights, and the data in a volume.
FROM files AS kvd
RUN useradd --uid 10001 --no-create-home --home-dir /var/lib/kvd --shell /usr/sbin/nologin kvd \
    && install --directory --mode 700 --owner kvd --group kvd /var/lib/kvd
# A number, so that Kubernetes can verify that it is not root.
USER 10001
WORKDIR /var/lib/kvd
VOLUME /var/lib/kvd
ENV KVD_DEFAULT_CLIENT_URL=http://0.0.0.0:2379
