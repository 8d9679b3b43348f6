# A container of the image that `mvn -DskipTests package` has made. The server runs as a user without
# rights and keeps its data in the volume /var/lib/kvd.
#
#   docker build --tag kvd jlink
#   docker run --publish 2379:2379 kvd
FROM debian:stable-slim

# The system's authorities are trusted where no flag names others.
RUN apt-get update && apt-get install --yes --no-install-recommends ca-certificates \
    && rm -r /var/lib/apt/lists
RUN useradd --uid 10001 --no-create-home --home-dir /var/lib/kvd --shell /usr/sbin/nologin kvd \
    && install --directory --mode 700 --owner kvd --group kvd /var/lib/kvd
COPY target/kvd /usr/lib/kvd
RUN ln -s /usr/lib/kvd/bin/kvd /usr/lib/kvd/bin/kvsh /usr/local/bin/

# A number, so that Kubernetes can verify that it is not root.
USER 10001
WORKDIR /var/lib/kvd
VOLUME /var/lib/kvd
EXPOSE 2379 2380

# Another command, such as "kvd --name m1 ...", replaces these flags too.
CMD ["kvd", "--listen-client-urls=http://0.0.0.0:2379", "--advertise-client-urls=http://localhost:2379"]
