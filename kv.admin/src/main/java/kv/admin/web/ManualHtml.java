package kv.admin.web;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.AttributeProvider;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.text.TextContentRenderer;

/// Turns a page of the manual into HTML. Stateless.
final class ManualHtml {

    private static final List<Extension> EXTENSIONS =
            List.of(TablesExtension.create(), HeadingAnchorExtension.create());

    private ManualHtml() {
    }

    /// @param isInstalled whether a relative path leads to a file. Other links, such as those to
    ///     source files, become text
    static String render(String markdown, Predicate<String> isInstalled) {
        Node page = Parser.builder().extensions(EXTENSIONS).build().parse(markdown);
        page.accept(new AbstractVisitor() {
            @Override
            public void visit(Link link) {
                String path = link.getDestination().replaceFirst("#.*", "");
                if (!path.isEmpty() && !path.contains(":") && !isInstalled.test(path)) {
                    replaceWithText(link);
                }
            }
        });
        return HtmlRenderer.builder().extensions(EXTENSIONS)
                .attributeProviderFactory(context -> new ColumnTitles()).build().render(page);
    }

    private static void replaceWithText(Link link) {
        while (link.getFirstChild() != null) {
            link.insertBefore(link.getFirstChild());
        }
        link.unlink();
    }

    /// Gives each cell the title of its column, which a phone shows above it.
    private static final class ColumnTitles implements AttributeProvider {

        private final TextContentRenderer plainText = TextContentRenderer.builder().build();
        private final List<String> titles = new ArrayList<>();
        private int cellCount;

        @Override
        public void setAttributes(Node node, String tag, Map<String, String> attributes) {
            if (node instanceof TableBlock) {
                attributes.put("class", "cards");
                titles.clear();
                cellCount = 0;
            } else if (node instanceof TableCell cell && cell.isHeader()) {
                var title = new StringBuilder();
                for (Node part = cell.getFirstChild(); part != null; part = part.getNext()) {
                    plainText.render(part, title);
                }
                titles.add(title.toString());
            } else if (node instanceof TableCell) {
                attributes.put("data-label", titles.get(cellCount++ % titles.size()));
            }
        }
    }
}
