package kv.integration.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.List;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.mvccpb.KeyValue;
import kv.harness.ProcessMember;
import kv.integration.screen.Browser;
import kv.integration.screen.Tab;
import kv.testing.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// One member and one browser for all tests of a class. The console keeps its port in a restart.
/// A page may log failed requests, but no other problem.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SharedConsole {

    @AutoClose
    ProcessMember server;
    ConsoleClient api;
    Tab tab;
    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();
    @AutoClose
    private Browser browser;
    private URI console;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        browser = new Browser();
        console = URI.create(FreePorts.freeUrl());
        server = ProcessMember.kvd(data)
                .with("--listen-admin-urls", console, "--bcrypt-cost", "4").start();
        api = client(console);
        tab = browser.tab();
    }

    @AfterEach
    void hadNoProblems() {
        tab.page().unrouteAll();
        assertEquals(List.of(), tab.leave().stream()
                .filter(problem -> !problem.startsWith("Failed to load resource")).toList());
    }

    ConsoleClient client(URI url) {
        return new ConsoleClient(http, url, "");
    }

    void open(String page) {
        tab.open(console.resolve("/" + page));
    }

    Locator at(String selector) {
        return tab.page().locator(selector);
    }

    /// Lets the server handle the next such call, and drops its response.
    void loseResponseTo(String call) {
        tab.page().route("**/" + call, route -> {
            route.fetch();
            route.abort();
        }, new Page.RouteOptions().setTimes(1));
    }

    void runTransaction() {
        tab.click("Run");
        tab.click("Confirm");
    }

    long grantLease() {
        return server.rpc().unary("etcdserverpb.Lease/LeaseGrant",
                LeaseGrantRequest.newBuilder().setTTL(3000).build(),
                LeaseGrantResponse.getDefaultInstance()).getID();
    }

    /// @param lease 0 for none
    /// @return the revision
    long put(String key, String value, long lease) {
        return server.rpc().unary("etcdserverpb.KV/Put", PutRequest.newBuilder().setLease(lease)
                .setKey(ByteString.copyFromUtf8(key)).setValue(ByteString.copyFromUtf8(value))
                .build(), PutResponse.getDefaultInstance()).getHeader().getRevision();
    }

    KeyValue stored(String key) {
        return server.rpc().range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)))
                .getKvs(0);
    }

    void assertStored(String key, String value, long lease) {
        KeyValue pair = stored(key);
        assertEquals(List.of(value, lease),
                List.of(pair.getValue().toStringUtf8(), pair.getLease()));
    }

    /// Deletes a folder in the page Keys.
    void deleteFolder(String folder, int keyCount) {
        tab.click("Actions for " + folder);
        tab.click("Delete its keys");
        tab.enter("dialog input", Integer.toString(keyCount));
        tab.shows("#undo", "were deleted");
    }

    void compact() {
        api.changeConfirmed("maintenance/compact", "{'revision':" + put("compacted", "", 0) + "}");
    }
}
