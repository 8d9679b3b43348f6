/// Text that the server and the clients share: the formats [GoDuration], [SizeText] and [TimeText],
/// the filters [SecretRedactor] and [TerminalEscaper], the reader [TextFileReader], [TextBuffer]
/// for long output, and the table [EtcdReleases].
///
/// The package is exported only to kvd's own modules.
package kv.api.text;
