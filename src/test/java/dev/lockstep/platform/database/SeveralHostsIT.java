package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import javax.net.SocketFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Logins with several hosts in the URL, of which one is the primary. */
class SeveralHostsIT {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static TestDatabase primary;

    /** Sockets of a network with a round trip of 20 ms. Over loopback, even a millisecond is enough to connect. */
    public static class DistantSockets extends SocketFactory {
        static final List<Integer> TRIED = new CopyOnWriteArrayList<>();

        @Override
        public Socket createSocket() {
            return new Socket() {
                @Override
                public void connect(SocketAddress address, int timeoutMillis) throws IOException {
                    TRIED.add(((InetSocketAddress) address).getPort());
                    if (timeoutMillis > 0 && timeoutMillis < 20) {
                        throw new SocketTimeoutException("Connect timed out");
                    }
                    super.connect(address, timeoutMillis);
                }
            };
        }

        @Override
        public Socket createSocket(String host, int port) throws IOException {
            return new Socket(host, port);
        }

        @Override
        public Socket createSocket(InetAddress host, int port) throws IOException {
            return new Socket(host, port);
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
            return new Socket(host, port, local, localPort);
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
            return new Socket(host, port, local, localPort);
        }
    }

    @BeforeAll
    static void createDatabase() {
        primary = TestDatabase.create("hosts");
    }

    @BeforeEach
    void forgetAttempts() {
        DistantSockets.TRIED.clear();
    }

    @Test
    void aHostThatDropsPacketsLeavesThePrimaryItsOwnTime() throws IOException, SQLException {
        List<Socket> backlog = new ArrayList<>();
        try (ServerSocket silent = new ServerSocket(0, 1, LOOPBACK)) {
            assertThrows(SocketTimeoutException.class, () -> {
                for (int i = 0; i < 10; i++) {
                    backlog.add(new Socket());
                    backlog.getLast().connect(silent.getLocalSocketAddress(), 300);
                }
            });

            assertTriesOnce(silent.getLocalPort());
        } finally {
            for (Socket socket : backlog) {
                socket.close();
            }
        }
    }

    @Test
    void soDoesOneThatAcceptsAndNeverAnswers() throws IOException, SQLException {
        try (ServerSocket silent = new ServerSocket(0, 10, LOOPBACK)) {
            assertTriesOnce(silent.getLocalPort());
        }
    }

    /** The check of a node's health logs in with it. */
    @Test
    void theUrlOfAConnectionStillLeadsToAllHosts() throws SQLException {
        int closed = FreePorts.next();
        String reported;
        try (Connection connection = connect(url(closed, primary.port()), primary.password())) {
            reported = connection.getMetaData().getURL();
        }
        DistantSockets.TRIED.clear();

        assertEquals("28P01", assertThrows(SQLException.class, () -> connect(reported, "wrong")).getSQLState());

        assertTrue(DistantSockets.TRIED.containsAll(List.of(closed, primary.port())), DistantSockets.TRIED::toString);
    }

    @Test
    void aHostOfTheWrongKindIsRejected() {
        String url = url(FreePorts.next(), primary.port()) + "?targetServerType=secondary";

        assertEquals("08001", assertThrows(SQLException.class, () -> connect(url, primary.password())).getSQLState());
    }

    /** Logs in twice. Only the first login meets the silent host. */
    private static void assertTriesOnce(int silent) throws SQLException {
        // another test may have left the primary among the hosts that have failed
        connect(url(primary.port(), primary.port()), primary.password()).close();
        for (List<Integer> expected : List.of(List.of(silent, primary.port()), List.of(primary.port()))) {
            DistantSockets.TRIED.clear();
            try (Connection connection = connect(url(silent, primary.port()), primary.password())) {
                assertEquals(primary.name(), connection.getCatalog());
            }
            assertEquals(expected, DistantSockets.TRIED.stream().distinct().toList());
        }
    }

    private static String url(int... ports) {
        return Arrays.stream(ports).mapToObj(port -> "127.0.0.1:" + port)
            .collect(Collectors.joining(",", "jdbc:postgresql://", "/" + primary.name()));
    }

    private static Connection connect(String url, String password) throws SQLException {
        Properties login = new Properties();
        login.putAll(Map.of("user", "postgres", "password", password, "targetServerType", "primary", "connectTimeout", "1",
            "loginTimeout", "6", "socketTimeout", "30", "socketFactory", DistantSockets.class.getName()));
        return new LoginDriver().connect(url, login);
    }
}
