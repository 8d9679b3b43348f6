/// What a page of the console consists of. To add the page `/leases`:
///
/// 1. Declare it in a package of its own, `kv.admin.leases`, as an [Area] with its [Call]s, and add
///    it to the list in `kv.admin.AdminConsole`. The call `leases` is then at `/api/v1/leases`.
///    Open the package to Gson in `module-info.java`, for the records in its responses.
/// 2. Put the content of the page into the resource `kv/admin/leases/leases.html`, as a fragment
///    with headings from `<h2>` on, and its script into `leases.js`, a module. The scripts in
///    `kv/admin/frame` make the calls (`api.js`) and show data (`dom.js`, `table.js`, `format.js`,
///    `dialog.js`). Its icon is in `frame/icons.html`.
///
/// Rules for all pages:
///
/// - Make all calls to the cluster through the [Visit]. So they have the rights of the user. The
///   page shows the cluster's own response instead of guessing it.
/// - Declare whatever changes something with [Call#change], and what cannot be undone also with
///   [Call.Draft#confirmedBy]. Pass what the user has seen, such as a revision, as a parameter, and
///   change nothing if it has changed since.
/// - Responses are records. Ids are hex strings, because numbers in browsers are exact only up to
///   2^53. Keys and values are [Blob]s.
/// - Scripts insert text only as text, never as markup, and have JSDoc types. Neither scripts nor
///   styles are inline.
/// - Controls that change something have the class `writes`, which the read-only mode hides.
/// - Limit what is read and shown: a cluster may have millions of keys.
package kv.admin.frame;
