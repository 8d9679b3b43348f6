/// Text formats that the server and the clients share: [GoDuration] and [SizeText]. The package is
/// exported only to kvd's own modules.
package kv.api.text;
