package org.ftqueue.shell.packaging;

import java.io.IOException;
import java.nio.file.Path;
import java.util.StringJoiner;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.w3c.dom.Document;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** What a library says about itself in the local Maven repository. */
record Pom(Path repository, Path file) {

    /** Their names; those of the parent where it names none itself, and empty if that does neither. */
    String licences() throws IOException {
        try {
            return licences(
                    DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile()));
        } catch (ParserConfigurationException | SAXException | XPathExpressionException e) {
            throw new IOException(file + " is no POM", e);
        }
    }

    private String licences(Document pom) throws IOException, XPathExpressionException {
        XPath path = XPathFactory.newInstance().newXPath();
        StringJoiner own = new StringJoiner(" or ");
        for (Node licence : path.evaluateExpression("/*/licenses/*", pom, XPathNodes.class)) {
            own.add(path.evaluate("name", licence).strip());
        }
        String artifact = path.evaluate("/*/parent/artifactId", pom).strip();
        if (own.length() > 0 || artifact.isEmpty()) {
            return own.toString();
        }
        String version = path.evaluate("/*/parent/version", pom).strip();
        Path inherited = repository
                .resolve(path.evaluate("/*/parent/groupId", pom).strip().replace('.', '/'))
                .resolve(artifact)
                .resolve(version)
                .resolve(artifact + "-" + version + ".pom");
        return new Pom(repository, inherited).licences();
    }
}
