package dev.lockstep.platform.rest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleServletTest {
    private static HttpServletRequest of(String root, String query, String accept) {
        return new HttpServletRequestWrapper(FakeRequest.of("GET", root, query, "Accept", accept)) {
            @Override
            public String getContextPath() {
                return root;
            }
        };
    }

    @ParameterizedTest
    @CsvSource({"/queues,,./queues/", "/tools/queues,cell=b,./queues/?cell=b"})
    void addsTheSlashToAContextRoot(String root, String query, String location) throws Exception {
        assertFalse(ConsoleServlet.isOpenedBy(of(root, query, "*/*")));
        HttpServletRequest request = of(root, query, "text/html");
        assertTrue(ConsoleServlet.isOpenedBy(request));
        Map<String, Object> response = new HashMap<>();
        ConsoleServlet.open(request, FakeRequest.response(response));
        assertEquals(Map.of("status", 302, "Location", location), response);
    }
}
