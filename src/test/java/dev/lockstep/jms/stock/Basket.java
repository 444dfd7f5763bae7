package dev.lockstep.jms.stock;

import jakarta.ejb.Remote;
import java.util.List;

/** The only view of {@link BasketBean}. */
@Remote
public interface Basket {
    List<String> fill(List<String> items);
}
