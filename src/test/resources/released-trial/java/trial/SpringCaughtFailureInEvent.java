package trial;

/** An event listener calls a method that catches the failure of a lookup, and then writes a row and its message. */
public final class SpringCaughtFailureInEvent {
    public static void main(String[] args) {
        try (Shop shop = new Shop()) {
            shop.run("a lookup finds nothing", () -> shop.afterCommit(() -> shop.service.required(() -> {
                shop.attempt(() -> shop.jdbc.queryForObject("select name from trial_row", String.class));
                shop.insert("invoice");
                shop.push("invoice");
            })));
        }
    }
}
