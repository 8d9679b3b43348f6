/// The server's log. Our code and all libraries log through java.util.logging; one handler writes
/// the records in zap's formats, JSON or console, as etcd does.
///
/// Read [Log], the API for server code, then [Logging] (configuration), [RecordHandler] and the
/// two [formats][RecordForm]. Other modules of kvd use [System.Logger]; their records have the same
/// format, without fields.
///
/// Each of the [LogOutputs], such as a [RotatingFile], a [NamedPipe] or the [JournalStream], is
/// behind an [OutputQueue], which the audit uses too.
///
/// In an application that starts a server, none of this is installed: the records go to its
/// [System.Logger], with their fields at the end of the message.
///
/// Levels: kvd's own loggers (`kv.…`) follow `--log-level`; libraries log warnings and errors only.
///
/// [RecordThrottle] limits the rate and the size of all records, those of libraries too.
///
/// Each output has its own thread and a queue of 512 KiB. At a stop, a fatal error or a refused
/// start, the outputs get two seconds for the rest.
package kv.member.log;
