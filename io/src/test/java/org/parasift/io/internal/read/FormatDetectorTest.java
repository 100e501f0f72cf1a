package org.parasift.io.internal.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.parasift.io.document.Format;
import org.parasift.io.internal.document.ReadSettings;
import org.parasift.io.internal.stream.MalformedDataException;

class FormatDetectorTest {
    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            quoteCharacter = '^',
            value = {
                "a.txt => The talks go on. => TEXT",
                "a => The talks go on. => TEXT",
                "a.html => The talks go on. => TEXT",
                "a.html => The talks &amp; trade go on. => HTML",
                "a.txt => <!DOCTYPE html><p>The talks go on. => HTML",
                "a.csv => <!-- saved --> <html lang=en><p>The talks => HTML",
                "a.txt => <?xml version='1.0'?>␊<!DOCTYPE html PUBLIC 'x'><html> => HTML",
                "a.txt => <p>The talks go on.</p> => HTML",
                "a.md => <div align=center>Talks</div> => TEXT",
                "a.txt => <?xml version='1.0'?><TEI><text/></TEI> => XML",
                "a.txt => <nitf><body>The talks</body></nitf> => XML",
                "a.txt => <Laughs> The minister said no. => TEXT",
                "a.xml => <html><body>The talks</body></html> => HTML",
                "a.txt => {\"text\": \"The talks go on.\"} => JSONL",
                "a.csv => [␊  {␊    \"text\": \"The talks => JSONL",
                "a.txt => # Export␊```json␊[␊ {\"text\": \"The talks => JSONL",
                "a.txt => # Talks␊[Reuters] The talks go on. => TEXT",
                "a.txt => [Reuters] The talks go on. => TEXT",
                "a.json => {broken => JSONL",
                "a.txt => WARC/1.0␊WARC-Type: warcinfo => WARC",
                "a.gz => filedesc://a.arc 0.0.0.0 20240304000000 text/plain 76 => WARC",
                "a.txt => From: <Saved by Blink>␊MIME-Version: 1.0␊Content-Type: multipart/related;␊␊x => MHTML",
                "a.txt => Subject: talks␊The talks go on. => TEXT",
                "a.txt => id,text␊1,The talks go on. => CSV",
                "a => sep=;␊Article;Paragraph;Text␊a;0;The talks => CSV",
                "a.txt => id\tbody␊1\tThe talks go on. => TSV",
                "a.txt => id, text, label␊1, The talks, spam => CSV",
                "a.txt => Text, photos and video␊Tehran, Muscat => TEXT",
                "a.txt => Tehran, Muscat, Baku␊The talks go on, he said, in Oman. => TEXT",
                "a.txt => Madam President,␊␊Tonight, 1,200 soldiers hold the river. => TEXT",
                "a.txt => Export of Monday␊␊id,text␊1,The talks go on. => CSV",
                "a.txt => The talks go on.␊Text, photos␊Tehran, Muscat => TEXT",
                "a.json => id,text␊1,The talks go on. => CSV",
                "a.html => id,text␊1,The talks go on. => CSV",
                "a.jsonl => The talks go on. => JSONL",
                "a.csv => story;date␊The talks;3 => CSV",
            })
    void theContentSaysWhatAFileIs(String name, String content, Format format) {
        byte[] head = content.replace('␊', '\n').getBytes(StandardCharsets.UTF_8);
        assertThat(FormatDetector.detect(head, name, ReadSettings.DEFAULT)).isEqualTo(format);
        byte[] wide = ("\uFEFF" + content.replace('␊', '\n')).getBytes(StandardCharsets.UTF_16LE);
        assertThat(FormatDetector.detect(wide, name, ReadSettings.DEFAULT)).isEqualTo(format);
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            value = {
                "story;date␊The talks;3 => a file that may be a table (expected a text; see --from csv and --from"
                        + " text)",
                "%PDF-1.7␊x => a PDF (expected text; download it as Word, RTF or HTML, or convert it with pdftotext)",
                "PK␃␄␀a.txt => a ZIP archive (expected text; extract it with unzip and pass the folder)",
            })
    void whatIsNotReadIsNamedWithTheWayOut(String content, String message) {
        byte[] head = content.replace('␊', '\n')
                .replace('␀', '\0')
                .replace('␃', '\3')
                .replace('␄', '\4')
                .getBytes(StandardCharsets.UTF_8);
        assertThatThrownBy(() -> FormatDetector.detect(head, "a.txt", ReadSettings.DEFAULT))
                .isInstanceOf(MalformedDataException.class)
                .hasMessage(message);
    }

    @Test
    void manyCommentsAndQuotesTakeNoTime() {
        byte[] comments = "<!-- x -->".repeat(800).getBytes(StandardCharsets.UTF_8);
        assertThat(FormatDetector.detect(comments, "a.txt", ReadSettings.DEFAULT))
                .isEqualTo(Format.TEXT);
        byte[] quotes = ("{\"" + "\\\" ".repeat(2700)).getBytes(StandardCharsets.UTF_8);
        assertThat(FormatDetector.detect(quotes, "a.txt", ReadSettings.DEFAULT)).isEqualTo(Format.TEXT);
    }
}
