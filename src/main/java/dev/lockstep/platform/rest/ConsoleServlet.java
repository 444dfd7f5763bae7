package dev.lockstep.platform.rest;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;

/**
 * Serves the console (docs/console.md): its page at {@code /} for browsers, and the page's files. They contain no data, so they need no
 * token.
 */
@WebServlet("/ui/*")
public class ConsoleServlet extends HttpServlet {
    private static final long serialVersionUID = 1;
    private static final String PAGE = "/index.html";
    private static final Pattern FILE = Pattern.compile("(?:/[a-z-]++)++\\.(html|js|css|svg)");
    private static final Map<String, String> TYPES = Map.of("html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

    /** Whether a browser opens the address of the server. Other clients get what the API says about {@code /}. */
    static boolean isOpenedBy(HttpServletRequest request) {
        String accept = request.getHeader(HttpHeaders.ACCEPT);
        return accept != null && accept.contains(MediaType.TEXT_HTML) && reads(request)
            && (request.getRequestURI().equals(request.getContextPath() + "/") || lacksSlash(request));
    }

    private static boolean lacksSlash(HttpServletRequest request) {
        return request.getRequestURI().equals(request.getContextPath());
    }

    /** Whether the request reads the page or one of its files. Everybody may, so that the page can say why the API refuses it. */
    static boolean serves(HttpServletRequest request) {
        String folder = request.getContextPath() + "/ui";
        String path = request.getRequestURI();
        return isOpenedBy(request) || reads(request) && path.startsWith(folder)
            && FILE.matcher(path.substring(folder.length())).matches();
    }

    private static boolean reads(HttpServletRequest request) {
        return request.getMethod().equals(HttpMethod.GET) || request.getMethod().equals(HttpMethod.HEAD);
    }

    /** Responds with the page, at an address that ends with a slash: it finds its files by relative paths. */
    static void open(HttpServletRequest request, HttpServletResponse response) throws ServletException, IOException {
        if (lacksSlash(request)) {
            // relative, because a proxy may have changed the scheme, the host and the start of the path
            String root = request.getContextPath();
            String query = request.getQueryString();
            response.setStatus(HttpServletResponse.SC_FOUND);
            response.setHeader(HttpHeaders.LOCATION, "." + root.substring(Math.max(0, root.lastIndexOf('/'))) + "/" + (query == null ? "" : "?" + query));
        } else {
            request.getRequestDispatcher("/ui" + PAGE).forward(request, response);
        }
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String file = request.getPathInfo();
        byte[] content = read(file);
        CRC32 checksum = new CRC32();
        checksum.update(content);
        String tag = "W/\"" + Long.toHexString(checksum.getValue()) + "-" + content.length + "\"";
        response.setHeader(HttpHeaders.ETAG, tag);
        response.setHeader(HttpHeaders.CACHE_CONTROL, "no-cache");
        response.setHeader(HttpHeaders.VARY, HttpHeaders.ACCEPT + ", " + HttpHeaders.ACCEPT_ENCODING);
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader("Content-Security-Policy", "default-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'");
        response.setHeader("Referrer-Policy", "same-origin");
        if (tag.equals(request.getHeader(HttpHeaders.IF_NONE_MATCH))) {
            response.setStatus(HttpServletResponse.SC_NOT_MODIFIED);
            return;
        }
        response.setContentType(TYPES.get(file.substring(file.lastIndexOf('.') + 1)));
        response.setCharacterEncoding("UTF-8");
        String encodings = request.getHeader(HttpHeaders.ACCEPT_ENCODING);
        if (encodings != null && encodings.contains("gzip")) {
            response.setHeader(HttpHeaders.CONTENT_ENCODING, "gzip");
            content = compressed(content);
        }
        response.setContentLength(content.length);
        response.getOutputStream().write(content);
    }

    private byte[] read(String file) throws IOException {
        if (file != null && FILE.matcher(file).matches()) {
            try (InputStream stream = getServletContext().getResourceAsStream("/ui" + file)) {
                if (stream != null) {
                    return stream.readAllBytes();
                }
            }
        }
        throw new Refusal(ErrorCode.NOT_FOUND, "the console has no such file");
    }

    private static byte[] compressed(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(content.length);
        try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(content);
        }
        return bytes.toByteArray();
    }
}
