package org.ftqueue.lab.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A report as one HTML page that loads nothing: style, script and the chart library are in it. Without script there are the
 * tables.
 */
public final class HtmlPage {
    /** Where reports stand, beside what they are of. */
    public static final String FILE = "report.html";

    private static final String WEBJARS = "/META-INF/resources/webjars/";
    private static final String ONLY_STYLE = "default-src 'none'; style-src 'unsafe-inline'";
    private static final int COLOURS = 6;

    private final Html html = new Html();

    private HtmlPage() {}

    public static String of(Report report) {
        HtmlPage page = new HtmlPage();
        page.head(report.title(), "", false);
        page.body(report);
        return page.text();
    }

    /**
     * Returns a page in the same style whose content the caller writes. The browser is told to run no script in it, and to load nothing.
     *
     * @param styleSheet the name of a resource beside {@code owner}, with further rules
     */
    public static String withoutScript(String title, Class<?> owner, String styleSheet, Consumer<Html> content) {
        HtmlPage page = new HtmlPage();
        page.head(title, resource(owner, styleSheet), true);
        page.html.open("body").open("main").line();
        content.accept(page.html);
        page.html.close().close().close();
        return page.text();
    }

    private String text() {
        return "<!DOCTYPE html>\n" + html + "\n";
    }

    private void head(String title, String moreStyle, boolean forbidScripts) {
        html.open("html", "lang", "en").open("head").line();
        html.empty("meta", "charset", "utf-8").line();
        html.empty("meta", "name", "viewport", "content", "width=device-width, initial-scale=1")
                .line();
        if (forbidScripts) {
            html.empty("meta", "http-equiv", "Content-Security-Policy", "content", ONLY_STYLE)
                    .line();
        }
        html.element("title", title).line();
        html.open("style")
                .markup(resource("report.css") + moreStyle)
                .close()
                .close()
                .line();
    }

    private void body(Report report) {
        html.open("body").open("main").line();
        html.open("header").element("h1", report.title()).element("p", report.subtitle());
        html.close().line();
        html.open("noscript")
                .element("p", "The charts need JavaScript. report.md has all their figures.", "class", "notice")
                .close()
                .line();
        for (Report.Section section : report.sections()) {
            html.open("section").element("h2", section.heading()).line();
            section.blocks().forEach(this::write);
            html.close().line();
        }
        html.close().line();
        html.open("script").markup(chartLibrary()).close().line();
        html.open("script").markup(resource("charts.js")).close();
        html.close().close();
    }

    private void write(Block block) {
        if (block instanceof Block.Paragraph paragraph) {
            html.element("p", paragraph.text());
        } else if (block instanceof Block.Notice notice) {
            html.element("p", notice.text(), "class", "notice", "role", "note");
        } else if (block instanceof Block.Table table) {
            write(table);
        } else if (block instanceof Block.Chart chart) {
            write(chart);
        } else if (block instanceof Block.HeatMap map) {
            html.open("figure", "class", "map").element("figcaption", map.caption());
            html.open("div", "class", "scroll", "tabindex", "0", "role", "region", "aria-label", map.caption());
            html.markup(HeatMapSvg.of(map)).close().close();
        } else if (block instanceof Block.Drawing drawing) {
            html.open("figure", "class", "drawing").element("figcaption", drawing.caption());
            html.open("div", "class", "scroll", "tabindex", "0", "role", "region", "aria-label", drawing.caption());
            html.markup(drawing.svg()).close().close();
        }
        html.line();
    }

    private void write(Block.Table table) {
        if (!table.caption().isEmpty()) {
            html.element("p", table.caption(), "class", "caption");
        }
        html.open("div", "class", "scroll", "tabindex", "0", "role", "region", "aria-label", table.caption());
        boolean words = IntStream.range(1, table.header().size()).anyMatch(column -> !table.figures(column));
        html.open("table", "class", words ? "words" : "figures");
        html.open("thead").open("tr");
        for (int column = 0; column < table.header().size(); column++) {
            html.element("th", table.header().get(column), "scope", "col", "class", kind(table, column));
        }
        html.close().close().open("tbody").line();
        for (List<String> row : table.rows()) {
            html.open("tr").element("th", row.get(0), "scope", "row");
            for (int column = 1; column < row.size(); column++) {
                String cell = row.get(column);
                html.element("td", table.figures(column) ? whole(cell) : cell, "class", kind(table, column));
            }
            html.close().line();
        }
        html.close().close().close();
    }

    /** A narrow cell may have a figure and its interval in two lines, but not an interval. */
    private static String whole(String figure) {
        return figure.replace(", ", ",\u00a0");
    }

    private static String kind(Block.Table table, int column) {
        return table.figures(column) ? "figures" : "words";
    }

    private void write(Block.Chart chart) {
        html.open("figure", "class", "chart").element("figcaption", chart.caption());
        html.open("ul", "class", "legend");
        for (Block.Series series : chart.series()) {
            String line = series.derived() ? "derived" : chart.shape() == Block.Shape.POINTS ? "points" : "measured";
            html.open("li", "class", "colour" + series.colour() % COLOURS);
            html.open("i", "class", line).close().text(series.name()).close();
        }
        html.close();
        html.open("div", "class", "canvas").open("canvas", "role", "img", "aria-label", chart.caption());
        html.close().close();
        html.open("script", "type", "application/json").markup(ChartJson.of(chart));
        html.close().close();
    }

    /** The version is in the path of a web jar; it says which one it is. */
    private static String chartLibrary() {
        Properties made = new Properties();
        try (InputStream in = open(HtmlPage.class, "/META-INF/maven/org.webjars.npm/chart.js/pom.properties")) {
            made.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException("the chart library is not to be read", e);
        }
        return resource(WEBJARS + "chart.js/" + made.getProperty("version") + "/dist/chart.umd.min.js")
                .strip();
    }

    private static String resource(String name) {
        return resource(HtmlPage.class, name);
    }

    private static String resource(Class<?> owner, String name) {
        try (InputStream in = open(owner, name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(name + " is not to be read", e);
        }
    }

    private static InputStream open(Class<?> owner, String name) {
        InputStream in = owner.getResourceAsStream(name);
        if (in == null) {
            throw new IllegalStateException("this build is incomplete: " + name + " is missing");
        }
        return in;
    }
}
