package dev.lockstep.jms.stock;

import jakarta.ejb.Stateless;
import java.util.List;

/** Changes its argument. */
@Stateless
public class BasketBean implements Basket {
    @Override
    public List<String> fill(List<String> items) {
        items.add("apple");
        return items;
    }
}
