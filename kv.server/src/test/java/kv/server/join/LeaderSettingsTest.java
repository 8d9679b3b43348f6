package kv.server.join;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonParser;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaderSettingsTest {

    private final FakeCluster cluster = new FakeCluster(3);

    private List<String> differences() {
        return new LeaderSettings(JsonParser.parseString("{'election-timeout':500}")
                .getAsJsonObject())
                .differences(cluster.peers().fetchDocuments(cluster.members, LeaderSettings.PATH));
    }

    @Test
    void aSettingDiffersIfVotersTellItAndNoneHasThisValue() {
        cluster.stop(1);
        assertEquals(List.of(), differences());
        cluster.versionFieldsByUrl.put(FakeCluster.url(2), ",'election-timeout':1000");
        assertEquals(List.of("--election-timeout is 500 here, and 1000 there"), differences());
        cluster.versionFieldsByUrl.put(FakeCluster.url(3), ",'election-timeout':500");
        assertEquals(List.of(), differences());
    }
}
