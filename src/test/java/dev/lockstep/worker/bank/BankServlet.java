package dev.lockstep.worker.bank;

import dev.lockstep.step.Json;
import dev.lockstep.step.StepRefusedException;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Lets a test look into the bank, and steer it. */
@WebServlet("/*")
public class BankServlet extends HttpServlet {
    @Inject
    private Calls calls;
    @Inject
    private Teller teller;
    @Inject
    private Counter counter;
    @Inject
    private BankHandlers handlers;

    private String order(String debit, boolean kept) {
        try {
            counter.order(new Json(debit).as(Debit.class), kept);
            return "ORDERED";
        } catch (StepRefusedException e) {
            return e.reason().name();
        } catch (RuntimeException e) {
            return e.toString();
        }
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String subject = request.getReader().readLine();
        switch (request.getPathInfo()) {
            case "/observed" -> response.getWriter().print(String.join(", ", calls.observed(subject)));
            case "/balance" -> response.getWriter().print(teller.balance(subject));
            case "/order" -> response.getWriter().print(order(subject, true));
            case "/withdrawn" -> response.getWriter().print(order(subject, false));
            case "/close" -> calls.close(subject);
            case "/open" -> calls.open(subject);
            case "/restart" -> {
                handlers.stop(DebitHandler.class);
                handlers.start(DebitHandler.class);
            }
            default -> response.setStatus(HttpServletResponse.SC_NOT_FOUND);
        }
    }
}
