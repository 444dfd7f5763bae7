package dev.lockstep.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.jspecify.annotations.NullMarked;
import org.xml.sax.SAXException;

/**
 * Finds out whether applications may rely on the server to know a caller and the caller's roles. Only the archive's own realm can be
 * shown to be empty, so any other setup counts as one with users.
 */
@NullMarked
final class SecurityRealms {
    private static final Pattern USER = Pattern.compile("(?m)^\\h*[^#\\s]");
    private static final Pattern OTHER_CONFIGURATION = Pattern.compile(
        "(-c|-y|--(read-only-)?server-config|--yaml|--git-repo|-Djboss\\.server\\.(base\\.dir|config\\.dir|default\\.config))(=.*)?");
    private static final String USES_DEFAULT_FILE = """
        //application-security-domain[@name = 'other' and @integrated-jaspi and @security-domain = 'ApplicationDomain']
        and //security-domain[@name = 'ApplicationDomain' and not(realm[@name != 'ApplicationRealm' and @name != 'local'])]
        and //properties-realm[@name = 'ApplicationRealm']
            /users-properties[@path = 'application-users.properties' and @relative-to = 'jboss.server.config.dir']""";

    private SecurityRealms() {
    }

    /** @param usersWords what the user adds to the server's command line */
    static boolean mayHaveUsers(Path serverFolder, List<String> usersWords) {
        Path folder = serverFolder.resolve("configuration");
        try {
            return usersWords.stream().anyMatch(OTHER_CONFIGURATION.asMatchPredicate())
                || USER.matcher(Files.readString(folder.resolve("application-users.properties"), StandardCharsets.ISO_8859_1)).find()
                || !usesDefaultFile(folder.resolve("standalone.xml"));
        } catch (IOException | SAXException | ParserConfigurationException | XPathExpressionException unreadable) {
            return true;
        }
    }

    private static boolean usesDefaultFile(Path configuration)
            throws IOException, SAXException, ParserConfigurationException, XPathExpressionException {
        DocumentBuilderFactory parsers = DocumentBuilderFactory.newDefaultInstance();
        parsers.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
        return XPathFactory.newDefaultInstance().newXPath()
            .evaluateExpression(USES_DEFAULT_FILE, parsers.newDocumentBuilder().parse(configuration.toFile()), Boolean.class);
    }
}
