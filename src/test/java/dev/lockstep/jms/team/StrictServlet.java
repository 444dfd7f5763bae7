package dev.lockstep.jms.team;

import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;

/** Declares what Lockstep refuses. */
@WebServlet("/*")
@JMSConnectionFactoryDefinition(name = "java:app/factory", password = "strict")
public class StrictServlet extends HttpServlet {
}
