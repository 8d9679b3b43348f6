/// The JSON gateway: etcd's services as POST requests with JSON bodies, under `/v3` on the client
/// port. It calls the member's services directly, without gRPC in between. Each path also accepts
/// a WebSocket, with one JSON object in each message.
///
/// Not here: the HTTP protocols, which the transport implements, and the services.
module kv.plugin.protocol.gateway {
    requires kv.api;
    requires com.google.gson;
    requires com.google.protobuf;

    // The server finds the gateway through ServiceLoader and adds it to the client port.
    provides kv.api.spi.http.HttpHandlerProvider
            with kv.plugin.protocol.gateway.GatewayProvider;
}
