package io.leme.checkout;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/// Reads POMs and bills of materials.
final class XmlFiles {
    private XmlFiles() {}

    static Element root(Path file) throws IOException {
        try {
            var parser = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
            return parser.parse(file.toFile()).getDocumentElement();
        } catch (ParserConfigurationException | SAXException invalid) {
            throw new IOException(file + " is invalid: " + invalid.getMessage(), invalid);
        }
    }

    static List<Element> descendants(Element parent, String name) {
        NodeList found = parent.getElementsByTagName(name);
        return IntStream.range(0, found.getLength())
                .mapToObj(i -> (Element) found.item(i))
                .toList();
    }
}
