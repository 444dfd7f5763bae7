package dev.lockstep.bench.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.math.BigDecimal;
import org.jspecify.annotations.NullMarked;

/** An entity of the shop. */
@NullMarked
@Entity
@Table(name = "article", schema = "public")
public class Article {
    public static final String TABLE = """
        create table public.article (id bigint primary key, name text, price numeric, stock int);
        insert into public.article select n, md5(n::text), n / 100.0, 1000000 from generate_series(1, 10000) n""";

    @Id
    private long id;
    private String name = "";
    private BigDecimal price = BigDecimal.ZERO;
    private int stock;

    String sell() {
        stock--;
        return id + ": " + name;
    }

    BigDecimal price() {
        return price;
    }
}
