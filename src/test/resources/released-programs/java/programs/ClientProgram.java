package programs;

import org.postgresql.ds.PGSimpleDataSource;

public class ClientProgram {
    public static void main(String[] arguments) {
        PGSimpleDataSource database = new PGSimpleDataSource();
        database.setUrl(System.getenv("DATABASE"));
        try (ClientForwarder forwarder = new ClientForwarder(Numbers.client(System.getenv("SERVERS")), database, System.getenv("RESULT"))) {
            Numbers.read(forwarder::send);
        }
    }
}
