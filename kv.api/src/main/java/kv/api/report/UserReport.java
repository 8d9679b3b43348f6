package kv.api.report;

/// What etcd's API does not tell about a user: the response to `/kvd/user`.
///
/// @param passwordless whether the user exists and was added with `--no-password`
public record UserReport(boolean passwordless) {
}
