import kv.server.Kvd;

/// Runs a member until it stops by itself, and prints why.
public final class Threads {

    private Threads() {
    }

    public static void main(String[] arguments) {
        String anyPort = "http://127.0.0.1:0";
        Kvd member = Kvd.builder().flag("storage-engine", "heap").flag("listen-peer-urls", anyPort)
                .flag("listen-client-urls", anyPort).flag("advertise-client-urls", anyPort).start();
        member.ready().join();
        System.out.println("client URL: " + member.clientUrls().getFirst());
        System.out.println("stopped: " + member.stopped().handle((none, cause) -> cause).join());
    }
}
