package kv.plugin.protocol.gateway.json;

import java.nio.charset.StandardCharsets;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.testing.Stretch;
import org.junit.jupiter.api.Test;

/// Requests of the gateway at their limit.
class JsonStretchTest {

    private static final int LIMIT = 1 << 20;

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void requests() {
        Stretch stretch =
                Stretch.upTo(LIMIT, text -> RequestReader.only(TxnRequest.parser(), bytes(text)));
        stretch.check("{\"success\":[<<{},>>{}]}", "{<<\"a{n}\":1,>>\"b\":1}",
                "{\"compare\":[{\"key\":\"<<YWFh\\n>>\"}]}");
        stretch.orRefusedWith(KvException.class).check("{\"compare\":[{\"version\":<<1>>}]}",
                "{\"compare\":[{\"version\":\"1e<<9>>\"}]}", "{\"a\":<<[>><<]>>}",
                "<<{\"success\":[{\"request_txn\":>>{}<<}]}>>");
    }

    @Test
    void aRequestThatArrivesByteByByte() {
        Stretch.upTo(LIMIT, text -> {
            var splitter = new JsonObjectSplitter();
            text.chars().forEach(next -> splitter.add(new byte[] {(byte) next}));
        }).check("{\"a\":\"<<b>>\"}");
    }
}
