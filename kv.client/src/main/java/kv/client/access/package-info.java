/// Who may do what. [AccessReader] reads users and roles, and [Rights] are the effective
/// permissions of a user: those of all roles together, as the server adds them.
///
/// Not here: the server's own check, which is in `kv.member.service.auth`.
package kv.client.access;
