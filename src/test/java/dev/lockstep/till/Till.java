package dev.lockstep.till;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;

/** An entity for second-level caches. It has no version, so a stale copy silently overwrites a newer row. */
@Entity(name = "till")
public class Till {
    public static final String TABLE = "create table if not exists till (name text primary key, coins int not null default 0)";

    @Id
    private String name;
    private int coins;

    public static void addCoin(EntityManager entities, String name, boolean inBulk) {
        if (inBulk) {
            entities.createQuery("update till t set t.coins = t.coins + 1 where t.name = ?1").setParameter(1, name).executeUpdate();
        } else {
            entities.find(Till.class, name).coins++;
        }
    }
}
