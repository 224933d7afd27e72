package io.leme.checkout;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.w3c.dom.Element;

/// A CycloneDX document in XML. Maven's plugin writes it, and a release adds what no dependency
/// declares. Its hashes are those of the libraries as published, before the release repacks them.
final class BillOfMaterials {
    static final String FILE_NAME = "bom.cdx.xml";
    private static final Pattern CLASSIFIER = Pattern.compile("classifier=([^&]+)");

    private final Element root;
    private final Element components;

    /// Makes the release the subject of a module's document, and that module one of its libraries.
    BillOfMaterials(Path moduleDocument, String version) throws IOException {
        root = XmlFiles.root(moduleDocument);
        components = child(root, "components");
        Element metadata = child(root, "metadata");
        Element module = child(metadata, "component");
        Element release = addComponent(metadata, "application", "leme", version, "");
        release.setAttribute("bom-ref", "leme");
        components.appendChild(metadata.replaceChild(release, module));
        Element dependency = add(child(root, "dependencies"), "dependency");
        dependency.setAttribute("ref", "leme");
        add(dependency, "dependency").setAttribute("ref", module.getAttribute("bom-ref"));
    }

    /// A Maven artifact on the class path.
    record Library(Element element) {
        String group() {
            return text(element, "group");
        }

        String name() {
            return text(element, "name");
        }

        /// The file that has its classes in a release.
        String jarName() {
            if (group().equals("org.bouncycastle")) {
                return "bouncycastle.jar";
            }
            Matcher classifier = CLASSIFIER.matcher(text(element, "purl"));
            String suffix = classifier.find() ? "-" + classifier.group(1) : "";
            return name() + "-" + text(element, "version") + suffix + ".jar";
        }

        boolean isUnderApacheLicence() {
            return children(element, "licenses").stream()
                    .flatMap(licences -> children(licences, "license").stream())
                    .anyMatch(licence -> text(licence, "id").equals("Apache-2.0"));
        }

        /// The version and the package URL are empty if they are unknown.
        void addBundled(String name, String version, String packageUrl) {
            addComponent(child(element, "components"), "library", name, version, packageUrl);
        }
    }

    List<Library> libraries() {
        return children(components, "component").stream()
                .filter(component -> text(component, "purl").startsWith("pkg:maven/"))
                .map(Library::new)
                .toList();
    }

    void addRuntime(String version) {
        Element runtime = addComponent(components, "platform", "openjdk", version, "");
        add(add(runtime, "licenses"), "expression")
                .setTextContent("GPL-2.0-only WITH Classpath-exception-2.0");
    }

    /// Adds the npm packages that a module unpacks, whose versions are properties of its POM.
    void addWebJars(Path pom) throws IOException {
        Element project = XmlFiles.root(pom);
        for (Element item : XmlFiles.descendants(project, "artifactItem")) {
            String name = text(item, "artifactId");
            String version = text(child(project, "properties"), name + ".version");
            addComponent(components, "library", name, version, "pkg:npm/" + name + "@" + version);
        }
    }

    void write(Path file) throws IOException {
        try {
            TransformerFactory.newInstance()
                    .newTransformer()
                    .transform(new DOMSource(root), new StreamResult(file.toFile()));
        } catch (TransformerException e) {
            throw new IOException("can't write " + file, e);
        }
    }

    private static Element addComponent(
            Element parent, String type, String name, String version, String packageUrl) {
        Element component = add(parent, "component");
        component.setAttribute("type", type);
        add(component, "name").setTextContent(name);
        if (!version.isEmpty()) {
            add(component, "version").setTextContent(version);
        }
        if (!packageUrl.isEmpty()) {
            add(component, "purl").setTextContent(packageUrl);
        }
        return component;
    }

    private static Element add(Element parent, String name) {
        return (Element) parent.appendChild(parent.getOwnerDocument().createElement(name));
    }

    /// Returns the first child element of this name, and creates one if there is none.
    private static Element child(Element parent, String name) {
        return children(parent, name).stream().findFirst().orElseGet(() -> add(parent, name));
    }

    private static String text(Element parent, String name) {
        return children(parent, name).stream().findFirst().map(Element::getTextContent).orElse("");
    }

    private static List<Element> children(Element parent, String name) {
        return XmlFiles.descendants(parent, name).stream()
                .filter(element -> parent.isSameNode(element.getParentNode()))
                .toList();
    }
}
