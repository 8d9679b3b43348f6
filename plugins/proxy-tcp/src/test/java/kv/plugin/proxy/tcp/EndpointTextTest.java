package kv.plugin.proxy.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class EndpointTextTest {

    @Test
    void removesSchemeAndPath() {
        assertEquals("node:2379", GatewayProvider.withoutScheme("https://node:2379/"));
        assertEquals("node:2379", GatewayProvider.withoutScheme("node:2379"));
        assertEquals("[fe80::1%lo]:1", GatewayProvider.withoutScheme("http://[fe80::1%25lo]:1"));
    }
}
