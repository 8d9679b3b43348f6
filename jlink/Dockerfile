# Containers of the image that `mvn -DskipTests package` has made; see docs/kubernetes.md.
#
#   docker build --tag kvd jlink
#   docker run --publish 2379:2379 kvd
#
#   docker build --target etcd --tag kvd:etcd jlink
#   docker build --target bitnami --tag kvd:bitnami jlink
FROM debian:stable-slim AS files

# The system's authorities are trusted where no flag names others.
RUN apt-get update && apt-get install --yes --no-install-recommends ca-certificates \
    && rm -r /var/lib/apt/lists
COPY target/kvd /usr/lib/kvd
# Refuses the image of `mvn verify`, which is not fully trained.
RUN ! cat /usr/lib/kvd/lib/for-tests.txt 2>/dev/null
COPY src/container/etcd /usr/local/bin/
RUN cd /usr/local/bin && chmod 755 etcd && ln -s etcd etcdctl && ln -s etcd etcdutl \
    && ln -s /usr/lib/kvd/bin/kvd /usr/lib/kvd/bin/kvsh .
EXPOSE 2379 2380

# No entry point, because manifests name the program. No flags and no ETCD_* variables, because a
# flag together with its variable is an error.
CMD ["/usr/local/bin/etcd"]

# For manifests that were written for etcd's image. They rely on its user, root, to read their keys
# and volumes, and on its folders.
FROM files AS etcd
WORKDIR /var/etcd
WORKDIR /var/lib/etcd

# For Compose files that were written for Bitnami's image: its user, folders and scripts. The
# folders belong to the group root, so that another user ID works too. Health checks use curl.
FROM files AS bitnami
COPY src/container/bitnami /opt/bitnami/scripts/etcd/entrypoint.sh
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
