/// A sample third-party plugin: an HTTP handler that responds with the request itself. It is not
/// part of the image; copy its jar into a folder below `plugins/` to install it.
///
/// Start with [EchoProvider][kv.plugin.sample.echo.EchoProvider], which the server loads, then
/// [EchoHandler][kv.plugin.sample.echo.EchoHandler], which serves requests. `README.md` in the
/// folder of this module describes how to build, install and try it.
///
/// The module requires only `kv.api`. Plugins need nothing else.
module kv.plugin.sample.echo {
    requires kv.api;

    // The server adds all HTTP handlers that it finds to the client port.
    provides kv.api.spi.http.HttpHandlerProvider with kv.plugin.sample.echo.EchoProvider;
}
