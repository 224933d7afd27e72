package io.leme.testbed.report;

import java.util.Locale;

/// Builds an SVG image with the style classes of [HtmlPage].
public final class Svg {
    private final StringBuilder elements = new StringBuilder();

    @SuppressWarnings("AnnotateFormatMethod")
    public void draw(String format, Object... values) {
        elements.append(String.format(Locale.ROOT, format, values));
    }

    public void text(String style, double x, double y, String text) {
        draw("<text class='%s' x='%.1f' y='%.1f'>%s</text>", style, x, y, HtmlPage.escape(text));
    }

    public void line(String style, double x1, double y1, double x2, double y2) {
        draw("<path class='%s' d='M%.1f %.1fL%.1f %.1f'/>", style, x1, y1, x2, y2);
    }

    /// @param tooltip may be empty
    public void bar(String style, double x, double y, double width, double height, String tooltip) {
        String title = tooltip.isEmpty() ? "" : "<title>" + HtmlPage.escape(tooltip) + "</title>";
        draw("<rect class='%s' x='%.1f' y='%.1f' ", style, x, y);
        draw("width='%.1f' height='%.1f'>%s</rect>", width, height, title);
    }

    /// @param label for screen readers
    public String image(int width, int height, String label) {
        return "<svg viewBox='0 0 %s %s' role='img' aria-label='%s'>%s</svg>"
                .formatted(width, height, label, elements);
    }
}
