package kv.bench.year;

import com.google.protobuf.ByteString;
import kv.api.ErrorCode;
import kv.api.pb.authpb.Permission;
import kv.api.pb.etcdserverpb.AuthEnableRequest;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthRoleDeleteRequest;
import kv.api.pb.etcdserverpb.AuthRoleGrantPermissionRequest;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserDeleteRequest;
import kv.api.pb.etcdserverpb.AuthUserGrantRoleRequest;
import kv.api.service.AuthService;

/// Creates and deletes users and roles.
record Accounts(MemberClient admin) {

    static final String PASSWORD = "a password";

    private static final String ROOT = "root";
    /// The common name in the client's certificate.
    private static final String CERTIFICATE_USER = "client";

    /// Turns authentication on. A client that does not log in has the role `root`.
    void enableAuthentication() throws InterruptedException {
        addUser(ROOT, ROOT);
        addUser(CERTIFICATE_USER, ROOT);
        admin.ask(AuthService.class, AuthService::authEnable,
                AuthEnableRequest.getDefaultInstance());
    }

    /// Adds a user and a role of the same name, which may read and write one key.
    void addTenant(String name, ByteString key) throws InterruptedException {
        admin.change(AuthService.class, AuthService::roleAdd,
                AuthRoleAddRequest.newBuilder().setName(name).build(), ErrorCode.ROLE_EXISTS);
        var permission = Permission.newBuilder().setPermType(Permission.Type.READWRITE).setKey(key);
        admin.ask(AuthService.class, AuthService::roleGrantPermission,
                AuthRoleGrantPermissionRequest.newBuilder().setName(name).setPerm(permission)
                        .build());
        addUser(name, name);
    }

    void deleteTenant(String name) throws InterruptedException {
        admin.change(AuthService.class, AuthService::userDelete,
                AuthUserDeleteRequest.newBuilder().setName(name).build(), ErrorCode.USER_NOT_FOUND);
        admin.change(AuthService.class, AuthService::roleDelete,
                AuthRoleDeleteRequest.newBuilder().setRole(name).build(), ErrorCode.ROLE_NOT_FOUND);
    }

    private void addUser(String name, String role) throws InterruptedException {
        admin.change(AuthService.class, AuthService::userAdd,
                AuthUserAddRequest.newBuilder().setName(name).setPassword(PASSWORD).build(),
                ErrorCode.USER_EXISTS);
        admin.ask(AuthService.class, AuthService::userGrantRole,
                AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(role).build());
    }
}
