package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.platform.configuration.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientAddressTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"true|1|192.0.2.1, 192.0.2.2|192.0.2.2", "true|2|forged;192.0.2.1,192.0.2.2|192.0.2.1",
        "true|1|192.0.2.1:4711|192.0.2.1", "true|1|[2001:db8::1]:80|2001:db8::1", "true|1|2001:db8::1|2001:db8::1",
        "false|1|192.0.2.1|", "true|0|192.0.2.1|", "true|2|192.0.2.1|", "true|1|192.0.2.1, unknown|", "true|1|192.0.2.1,|", "true|1|''|"})
    void believesOnlyWhatTrustedProxiesWrote(String trusted, String hops, String lines, String address) {
        Settings settings = Settings.of(Map.of("LOCKSTEP_TRUSTED_PROXY", trusted, "LOCKSTEP_PROXY_HOPS", hops));
        assertEquals(Optional.ofNullable(address), ClientAddress.forwarded(List.of(lines.split(";")), settings));
    }
}
