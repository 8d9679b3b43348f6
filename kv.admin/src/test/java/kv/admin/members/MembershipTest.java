package kv.admin.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kv.api.pb.etcdserverpb.Member;
import org.junit.jupiter.api.Test;

class MembershipTest {

    private static final Member SECURE = Member.newBuilder().setName("b")
            .addPeerURLs("https://b:1").addClientURLs("https://b:2").build();

    @Test
    void quotesNamesAndUrlsForTheShell() {
        Member added = Member.newBuilder().setID(1).addPeerURLs("http://[::1]:1").build();
        Member other = Member.newBuilder().setName("it's $x").addPeerURLs("http://b:1").build();
        assertEquals("kvd --name a --initial-advertise-peer-urls 'http://[::1]:1'"
                + " --listen-peer-urls 'http://[::1]:1'"
                + " --advertise-client-urls 'http://[::1]:2379'"
                + " --listen-client-urls 'http://[::1]:2379'"
                + " --initial-cluster 'a=http://[::1]:1,it'\\''s $x=http://b:1'"
                + " --initial-cluster-state existing",
                new StartSteps("a", added, List.of(added, other)).command());
    }

    @Test
    void aMemberOnASharedHostGetsAFreeClientPortAndEveryMemberAName() {
        Member first = Member.newBuilder().setID(1).setName("a")
                .addPeerURLs("http://localhost:2380").addClientURLs("http://localhost:2379")
                .build();
        Member waiting =
                Member.newBuilder().setID(0xb).addPeerURLs("http://127.0.0.1:2381").build();
        Member added = Member.newBuilder().setID(3).addPeerURLs("http://127.0.0.1:2382").build();
        String command = new StartSteps("c", added, List.of(first, waiting, added)).command();

        assertTrue(command.contains(" --listen-client-urls http://127.0.0.1:2383 "), command);
        assertTrue(command.contains(",b=http://127.0.0.1:2381,c="), command);
    }

    @Test
    void aClusterWithTlsGetsCertificatesAndClientUrls() {
        Member added = Member.newBuilder().setID(1).addPeerURLs("https://a.test:1").build();
        var steps = new StartSteps("a", added, List.of(added, SECURE));

        for (String flag : List.of("--listen-peer-urls https://0.0.0.0:1 ", "--peer-cert-file",
                "--advertise-client-urls https://a.test:2 ", "--client-cert-auth")) {
            assertTrue(steps.command().contains(flag), steps.command());
        }
        assertTrue(steps.preparation().orElseThrow().contains("kvd init member a=a.test"));
    }
}
