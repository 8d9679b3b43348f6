package kv.mutation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/// Reads PIT's `mutations.xml`.
final class PitReport {

    private PitReport() {
    }

    /// Reads the mutants of a report, sorted by class and line.
    static List<Mutant> read(Path report, List<Path> sourceFolders) throws IOException {
        List<Mutant> mutants = new ArrayList<>();
        Map<String, Integer> counts = new HashMap<>();
        for (Element mutation : mutations(report)) {
            String change = method(mutation) + " | " + mutator(mutation);
            String line = " | " + sourceLine(mutation, sourceFolders);
            int count = counts.merge(change + line, 1, Integer::sum);
            mutants.add(new Mutant(change + (count == 1 ? "" : " " + count) + line,
                    text(mutation, "sourceFile") + ":" + text(mutation, "lineNumber"),
                    mutation.getAttribute("status")));
        }
        return mutants;
    }

    private static List<Element> mutations(Path report) throws IOException {
        try {
            NodeList nodes = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder()
                    .parse(report.toFile()).getElementsByTagName("mutation");
            return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i))
                    .sorted(Comparator.comparing((Element each) -> text(each, "mutatedClass"))
                            .thenComparingInt(each -> number(each, "lineNumber"))
                            .thenComparing(each -> text(each, "mutatedMethod"))
                            .thenComparingInt(each -> number(each, "index")))
                    .toList();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("cannot read " + report, e);
        }
    }

    /// The mutated method as `Class.method`. A lambda counts as part of its enclosing method,
    /// because its generated number changes with other lambdas.
    private static String method(Element mutation) {
        return text(mutation, "mutatedClass").replaceFirst(".*\\.", "") + "."
                + text(mutation, "mutatedMethod").replaceFirst("lambda\\$(.*)\\$\\d+", "$1");
    }

    private static String mutator(Element mutation) {
        return text(mutation, "mutator").replaceAll(".*\\.|RemoveConditionalMutator_|Mutator", "");
    }

    private static String sourceLine(Element mutation, List<Path> folders) throws IOException {
        Path file = Path.of(text(mutation, "mutatedClass").replace('.', '/'))
                .resolveSibling(text(mutation, "sourceFile"));
        Path source = folders.stream().map(folder -> folder.resolve(file)).filter(Files::exists)
                .findFirst().orElseThrow(() -> new IOException("no module has " + file));
        return Files.readAllLines(source).get(number(mutation, "lineNumber") - 1).strip();
    }

    private static int number(Element mutation, String tag) {
        return Integer.parseInt(text(mutation, tag));
    }

    private static String text(Element mutation, String tag) {
        return mutation.getElementsByTagName(tag).item(0).getTextContent();
    }
}
