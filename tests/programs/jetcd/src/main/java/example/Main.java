package example;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;

/// A program that runs kvd beside jetcd, grpc-netty, protobuf 3, and an open database of an older
/// RocksDB.
public final class Main {

    private Main() {
    }

    public static void main(String[] arguments) throws Exception {
        try (var options = new Options().setCreateIfMissing(true);
                RocksDB own = RocksDB.open(options, "own")) {
            new ThreeMembers().run(url -> {
                try (Client client = Client.builder().endpoints(url).build()) {
                    return client.getKVClient().get(ByteSequence.from("colour", UTF_8)).join()
                            .getKvs().getFirst().getValue().toString(UTF_8);
                }
            });
            own.put(new byte[1], new byte[1]);
            System.out.println("own RocksDB: " + RocksDB.rocksdbVersion());
        }
    }
}
