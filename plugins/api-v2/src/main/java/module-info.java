/// The v2 API of etcd, under `/v2` on the client port, with `--enable-v2`.
///
/// Read the overview of [kv.plugin.api.v2]. Not here: the HTTP protocols, and the v3 services in
/// which the keys are stored.
module kv.plugin.api.v2 {
    requires kv.api;
    requires kv.net;
    requires com.google.gson;
    requires com.google.protobuf;

    // The server finds the API through ServiceLoader and adds it to the client port.
    provides kv.api.spi.http.HttpHandlerProvider with kv.plugin.api.v2.V2Provider;
}
