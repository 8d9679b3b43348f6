package kv.server.assembly;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import kv.transport.http.AccessControl;
import org.junit.jupiter.api.Test;

class AssemblyTest {

    private final List<Part> stopped = new ArrayList<>();
    private final Assembly assembly = new Assembly();

    private void startAll() {
        for (Part part : Part.values()) {
            assembly.add(part, () -> stopped.add(part));
        }
    }

    private int place(Part part) {
        return stopped.indexOf(part);
    }

    @Test
    void stopsEveryComponent() {
        startAll();
        assembly.close();
        assertEquals(Part.values().length, stopped.size());
        assertEquals(EnumSet.allOf(Part.class), EnumSet.copyOf(stopped));
    }

    @Test
    void closesTheClientPortFirst() {
        startAll();
        assembly.close();
        assertEquals(Part.CLIENT_ADDRESSES, stopped.getFirst());
    }

    /// When a stream ends, the other member immediately requests a new one. During a shutdown, the
    /// peer port must not accept it.
    @Test
    void acceptsNoPeersWhenTheirStreamsEnd() {
        startAll();
        assembly.close();
        assertTrue(place(Part.PEER_ADDRESSES) < place(Part.MEMBER));
    }

    /// Other members may still post messages after this member has stopped. They get no response,
    /// so the shutdown must not wait for one.
    @Test
    void waitsForNoResponsesOnThePeerPort() {
        startAll();
        assembly.close();
        assertTrue(place(Part.MEMBER) < place(Part.PEER_PROTOCOLS));
        assertEquals(0, HttpPaths.peerConfig(AccessControl.none()).drainMs());
    }

    @Test
    void continuesWhenAComponentFailsToStop() {
        assembly.add(Part.MEMBER, () -> {
            throw new IllegalStateException("stuck");
        });
        startAll();
        assembly.close();
        assertEquals(Part.values().length, stopped.size());
    }

    @Test
    void stopsAComponentThatStartsTooLate() {
        assembly.close();
        assertThrows(Assembly.ClosedAssembly.class,
                () -> assembly.add(Part.ENGINE, () -> stopped.add(Part.ENGINE)));
        assertEquals(List.of(Part.ENGINE), stopped);
    }
}
