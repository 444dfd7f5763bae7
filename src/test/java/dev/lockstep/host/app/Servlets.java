package dev.lockstep.host.app;

import jakarta.json.Json;
import jakarta.json.JsonReader;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.MultipartConfig;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** The servlets of the shop. */
@NullMarked
@SuppressWarnings("serial")
public final class Servlets {
    private Servlets() {}

    /** Shows the decoded path and parameters. */
    @WebServlet(name = "echo", urlPatterns = "/echo/*", asyncSupported = true)
    public static class Echo extends HttpServlet {
        @Override
        protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
            Map<String, List<String>> parameters = new TreeMap<>();
            request.getParameterMap().forEach((name, values) -> parameters.put(name, List.of(values)));
            Object included = request.getAttribute(RequestDispatcher.INCLUDE_SERVLET_PATH);
            String path = included == null ? request.getServletPath() + " " + request.getPathInfo()
                : included + " " + request.getAttribute(RequestDispatcher.INCLUDE_PATH_INFO);
            response.getWriter().print(path + " " + parameters);
        }
    }

    /** Shows the path and the query as they were sent. */
    @WebServlet("/sent/*")
    public static class Sent extends HttpServlet {
        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            response.getWriter().print(request.getRequestURI() + " " + request.getQueryString());
        }
    }

    /** Passes a request on in the way that its path names. */
    @WebServlet(urlPatterns = "/dispatch/*", asyncSupported = true)
    public static class Dispatch extends HttpServlet {
        private static final String TARGET = "/echo/a%20b%2540?q=x%40y+z&r=%2540";

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException, ServletException {
            switch (request.getPathInfo()) {
                case "/forward" -> request.getRequestDispatcher(TARGET).forward(request, response);
                case "/twice" -> request.getRequestDispatcher("/dispatch/forward?q=%2542").forward(request, response);
                case "/plain" -> request.getRequestDispatcher("/echo").forward(request, response);
                case "/file" -> request.getRequestDispatcher("/price%20list.txt").forward(request, response);
                case "/async" -> request.startAsync().dispatch(TARGET);
                case "/error" -> response.sendError(HttpServletResponse.SC_GONE);
                case "/include" -> {
                    request.getRequestDispatcher(TARGET).include(request, response);
                    request.getRequestDispatcher("/echo").include(request, response);
                }
                default -> getServletContext().getNamedDispatcher("echo").forward(request, response);
            }
        }
    }

    /** Shows the length of a JSON array. */
    @WebServlet("/json")
    public static class JsonArray extends HttpServlet {
        @Override
        protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
            try (JsonReader reader = Json.createReader(request.getReader())) {
                response.getWriter().print(reader.readArray().size());
            }
        }
    }

    /** Shows the size of an uploaded file. */
    @WebServlet("/upload")
    @MultipartConfig
    public static class Upload extends HttpServlet {
        @Override
        protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException, ServletException {
            response.getWriter().print(request.getPart("file").getSize());
        }
    }

    /** The same, with a limit of its own above the server's. */
    @WebServlet("/large-upload")
    @MultipartConfig(maxRequestSize = 100_000_000)
    public static class LargeUpload extends Upload {
    }
}
