package kv.net;

import kv.testing.Stretch;
import org.junit.jupiter.api.Test;

/// URLs and addresses of a length that a request may carry.
class AddressStretchTest {

    private static final int LIMIT = 1 << 18;

    @Test
    void urls() {
        Stretch.upTo(LIMIT, text -> Url.parse(text).toUri()).check("http://<<a.>>:1",
                "http://a<</%41 >>", "http://<<a:@>>b", "<<a>>://b?<<c=d&>>#<<e>>");
        Stretch.upTo(LIMIT, text -> Url.parse(text).isLoopback())
                .orRefusedWith(IllegalArgumentException.class)
                .check("http://[<<1:>>]", "http://[::1%25<<a>>]:1", "http://a:<<1>>", "a://<<:1>>");
    }

    @Test
    void addresses() {
        Stretch.upTo(LIMIT, HostPort::parse).check("<<a>>:<<1>>");
        Stretch.upTo(LIMIT, IpAddresses::parse).check("<<1.>>", "<<f:>>");
    }
}
