/// Runs the programs of plugins, such as `kvd gateway start`: the command line in the form of
/// etcd's, the log, DNS discovery, notifications to the service manager, and the end after a
/// signal.
///
/// Read [ProgramProcess], then [ProgramLine] and [HostedProgram].
///
/// Not here: the programs themselves, which are plugins.
package kv.daemon.program;
