import kv.server.Kvd;

/// Runs a member until it stops by itself, and prints why.
void main() {
    String anyPort = "http://127.0.0.1:0";
    Kvd member = Kvd.builder().flag("storage-engine", "heap").flag("listen-peer-urls", anyPort)
            .flag("listen-client-urls", anyPort).flag("advertise-client-urls", anyPort).start();
    member.ready().join();
    IO.println("client URL: " + member.clientUrls().getFirst());
    IO.println("stopped: " + member.stopped().handle((_, cause) -> cause).join());
}
