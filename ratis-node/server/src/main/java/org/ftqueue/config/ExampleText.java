package org.ftqueue.config;

/** Lines of a file to begin with: keys, and above each what it means. */
public final class ExampleText {
    private static final int COLUMNS = 110;

    private final StringBuilder out = new StringBuilder();

    public ExampleText append(Object text) {
        out.append(text);
        return this;
    }

    public void key(String indent, ConfigKey<?> key, Object value) {
        comment(indent, key.meaning());
        ConfigText.line(out, indent, key, value);
    }

    /** A key that holds anyway, as a comment. */
    public void leftOut(String indent, ConfigKey<?> key, Object value) {
        comment(indent, key.meaning());
        ConfigText.line(out, indent + "#", key, value);
    }

    /** Begins the list, and says what the keys of its entries mean. */
    public void entries(ConfigSchema schema) {
        out.append('\n').append(schema.entries().title()).append(":\n");
        schema.of(schema.entries()).forEach(key -> comment("  ", key.name() + ": " + key.meaning()));
    }

    public void comment(String indent, String text) {
        int column = 0;
        for (String word : text.split(" ")) {
            if (column == 0 || column + 1 + word.length() > COLUMNS) {
                out.append(column == 0 ? "" : "\n").append(indent).append('#');
                column = indent.length() + 1;
            }
            out.append(' ').append(word);
            column += 1 + word.length();
        }
        out.append('\n');
    }

    @Override
    public String toString() {
        return out.toString();
    }
}
