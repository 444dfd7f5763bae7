package dev.lockstep.jms.stock;

import jakarta.ejb.EJB;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Calls a bean of its own application by a remote interface, which passes arguments by value. */
@WebServlet("/*")
public class RemoteView extends HttpServlet {
    @EJB
    private Basket basket;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        List<String> items = new ArrayList<>();
        response.getWriter().print(basket.fill(items) + " from " + items);
    }
}
