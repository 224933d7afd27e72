package io.leme.gateway.http.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HtmlLinksTest {
    /// Brackets mark the links.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "<!DOCTYPE html><a href=\"[/a]\">href=\"/b\"</a>",
                "<IMG alt='a > b' hidden\nSRC = '[/É]' usemap=[/m]><form action=[/f/] method=post>",
                "<a title='<a href=/x>' data-href=/y href=''></a><div src=/z><a href=>/",
                "1 < 2 <<a href=[/a]>",
                "<!-- <a href=/a> -> ---><a href=[/b]>",
                "<script src=[/s]>'<a href=/a>' </s <</SCRIPT><link href='[/b]'/>",
                "<a href=\"[/cut short]"
            })
    void onlyLinksChangeHoweverThePageArrives(String marked) throws IOException {
        byte[] page = marked.replaceAll("[\\[\\]]", "").getBytes(UTF_8);
        var bytewise =
                new ByteArrayInputStream(page) {
                    @Override
                    public synchronized int read(byte[] to, int offset, int length) {
                        return super.read(to, offset, 1);
                    }
                };
        var compressed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(compressed)) {
            gzip.write(page);
        }

        assertThat(marked(new ByteArrayInputStream(page), false)).isEqualTo(marked);
        assertThat(marked(bytewise, false)).isEqualTo(marked);
        assertThat(marked(new ByteArrayInputStream(compressed.toByteArray()), true))
                .isEqualTo(marked);
    }

    @Test
    void onlyTheStartOfALongLinkIsHeldBack() throws IOException {
        String page = "<img src='" + "a".repeat(101_024) + "'><a href=/b>";

        assertThat(marked(new ByteArrayInputStream(page.getBytes(UTF_8)), false))
                .matches("<img src='\\[a{1024}]a{100000}'><a href=\\[/b]>");
    }

    @Test
    void noByteOfARandomPageIsLost() throws IOException {
        String[] parts = "<|>|/|=|'|\"| |<a |href|<!--|-->|<title|</title|é".split("\\|");
        var random = new Random(1);
        for (int i = 0; i < 1000; i++) {
            String page =
                    random.ints(40, 0, parts.length)
                            .mapToObj(part -> parts[part])
                            .collect(Collectors.joining());
            String marked = marked(new ByteArrayInputStream(page.getBytes(UTF_8)), false);
            assertThat(marked.replaceAll("[\\[\\]]", "")).isEqualTo(page);
        }
    }

    private static String marked(InputStream page, boolean gzip) throws IOException {
        try (var result =
                HtmlLinks.rewritten(page, gzip, link -> link.isEmpty() ? "" : "[" + link + "]")) {
            return new String(result.readAllBytes(), UTF_8);
        }
    }
}
