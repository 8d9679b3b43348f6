package kv.integration.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import kv.api.method.Method;
import kv.api.method.Methods;
import org.junit.jupiter.api.Test;

class CostliestCallsTest {

    @Test
    void everyMethodHasARow() {
        List<String> served = Methods.ALL.stream().map(Method::fullName).sorted().toList();
        assertEquals(served, new CostliestCalls(null).all().stream()
                .map(CallSpec::method).distinct().sorted().toList(),
                "add the most expensive form of a new method to CostliestCalls");
    }
}
