package kv.admin.members;

import static org.junit.jupiter.api.Assertions.assertEquals;

import kv.api.pb.etcdserverpb.Member;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import org.junit.jupiter.api.Test;

class MembershipTest {

    @Test
    void quotesNamesAndUrlsForTheShell() {
        Member added = Member.newBuilder().setID(1).addPeerURLs("http://[::1]:1").build();
        Member other = Member.newBuilder().setName("it's $x").addPeerURLs("http://b:1").build();
        assertEquals("kvd --name a --initial-advertise-peer-urls 'http://[::1]:1'"
                + " --listen-peer-urls 'http://[::1]:1'"
                + " --initial-cluster 'a=http://[::1]:1,it'\\''s $x=http://b:1'"
                + " --initial-cluster-state existing",
                Membership.command("a", MemberAddResponse.newBuilder().setMember(added)
                        .addMembers(added).addMembers(other).build()));
    }
}
