package dev.lockstep.bench.shop;

import com.fasterxml.jackson.databind.ObjectMapper;
import jakarta.annotation.Resource;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;

/** An application's own work, which calls nothing of Lockstep. Each request is large, so that HTTP is a small part of it. */
@NullMarked
@WebServlet("/shop")
public class ShopServlet extends HttpServlet {
    private static final ObjectMapper JSON = new ObjectMapper();

    record Line(String article, int count, BigDecimal price) {}

    record Order(long id, Map<String, String> address, List<Line> lines) {
        Order withSortedLines() {
            return new Order(id, address, lines.stream().sorted(Comparator.comparing(Line::price)).toList());
        }
    }

    @PersistenceContext(unitName = "lockstep")
    private EntityManager entities;
    @Resource
    private UserTransaction transaction;

    /** Loads 200 entities, and changes one. */
    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            transaction.begin();
            List<Article> articles = entities.createQuery("select a from Article a where a.id > ?1 order by a.id", Article.class)
                .setParameter(1, ThreadLocalRandom.current().nextLong(9000)).setMaxResults(200).getResultList();
            String sold = Collections.min(articles, Comparator.comparing(Article::price)).sell();
            transaction.commit();
            response.getWriter().print(sold);
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    /** Reads orders from JSON, and writes them back. */
    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        List<Order> orders = JSON.readerForListOf(Order.class).readValue(request.getInputStream());
        byte[] sorted = JSON.writeValueAsBytes(orders.stream().map(Order::withSortedLines).toList());
        response.setContentLength(sorted.length);
        response.getOutputStream().write(sorted);
    }
}
