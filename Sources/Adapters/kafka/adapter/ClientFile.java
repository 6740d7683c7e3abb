package muster.kafka;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.regex.Pattern;

/** Reads the file that Kafka's tools take as --command-config. */
final class ClientFile {
    /** The first two bytes of a character in UTF-8. */
    private static final Pattern UTF_8 = Pattern.compile("[\u00c2-\u00f4][\u0080-\u00bf]");

    final Properties properties = new Properties();
    /** What to add to the message if the client or the broker refuses these settings; empty if the encoding is not to blame. */
    final String advice;

    /** Reads Latin-1, as Kafka's tools do. Unlike them, it follows a byte-order mark of UTF-8 or UTF-16. */
    ClientFile(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        String latin = new String(bytes, StandardCharsets.ISO_8859_1);
        boolean isWide = latin.startsWith("\u00ff\u00fe") || latin.startsWith("\u00fe\u00ff");
        boolean isMarked = isWide || latin.startsWith("\u00ef\u00bb\u00bf");
        String text = isMarked ? new String(bytes, isWide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8) : latin;
        properties.load(new StringReader(text.replaceFirst("^\ufeff", "")));
        boolean looksLikeUtf8 = !isMarked && properties.values().stream().anyMatch(value -> UTF_8.matcher((String) value).find());
        advice = looksLikeUtf8
            ? "; " + file + " has UTF-8 characters, but is read as Latin-1, as Kafka's tools read it: write them as \\uXXXX escapes" : "";
    }
}
