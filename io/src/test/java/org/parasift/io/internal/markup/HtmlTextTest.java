package org.parasift.io.internal.markup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a reader sees of a page. A bar stands for a line end, two for an empty line between. */
class HtmlTextTest {
    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            value = {
                // blocks and white space
                "<h1>Talks  go␊on</h1><p>One <b>bo</b>ld.<br>Two.</p><ul><li>A<li>B</ul> => Talks go on||One"
                        + " bold.||Two.||A||B",
                "<title>T</title><p>Seen</p><!-- no --> => Seen",
                "<table><tr><td>Oman<td>Iran</table> => Oman||Iran",
                "<details><summary>Q</summary>A</details> => Q||A",
                "<body style=display:none><p>Shown by a script</p> => Shown by a script",
                // preformatted text
                "<pre>One␊  Two  and␊␊Three</pre><p>Four␊Five</p> => One|Two and||Three||Four Five",
                "<div style='white-space: pre-wrap'>One␊Two</div> => One|Two",
                // never shown
                "<p hidden>no</p><p style='color:red;display : none'>no</p><template>no</template><p>yes</p> => yes",
                "<dialog>Accept all cookies</dialog><dialog open>Read this</dialog> => Read this",
                "<p aria-hidden=true>Each reader sees it</p> => Each reader sees it",
                "<span style='display:block'>One</span><span style='display:block'>Two</span> => One||Two",
                "<div><template shadowrootmode=open><p>Seen</p></template></div><template>no</template> => Seen",
                "He said <q>No</q>. => He said “No”.",
                // notes for screen readers
                "<p>The <a>list<span style='clip:rect(0 0 0 0)'>, opens new tab</span></a> grew. => The list grew.",
                "<p><a>It<span style='CLIP: rect(1px, 1px, 1px, 1px)'>, new tab</span></a> grew. => It grew.",
                "<p>It<i style='clip-path:inset(50%)'>no</i> <i style='left:-9999px'>no</i>grew. => It grew.",
                "<p>It<span style='width:1px;height:1px;overflow:hidden'>no</span> grew. => It grew.",
                "<p>It <a>grew<span class='a sr-only'> (external link)</span></a>. => It grew.",
                "<p><span class=VisuallyHidden_root__x1>Image caption, </span><b>A port</b> => A port",
                "<div>It <a>grew<div class=screen-reader-text>Opens a window</div></a> fast.</div> => It grew fast.",
                "<p><span aria-hidden=true>T</span><span class=u-visually-hidden>T</span>he end => The end",
                "<h1><b>Oman</b><span class=sr-only>: </span>Talks go on</h1> => Oman: Talks go on",
                "<p><b class=not-sr-only>No</b> <b class=screen-reader-hidden>more</b> talks => No more talks",
                "<p><b class=hide-from-screenreader>No</b> talks => No talks",
                "<h1><span class=sr-only>Talks go on</span></h1><p>One => Talks go on||One",
                "<table><tr><td>Oman<td><svg><title>x</title></svg><span class=sr-only>Yes</span></table> => Oman||Yes",
                "<p>It <span class='sr-only md:not-sr-only'>really</span> grew. => It really grew.",
                "<p>It <b style='background-clip:text;clip:rect(0,90px,20px,0);margin-left:-1000px'>grew</b> => It grew",
                // words side by side
                "<a>Share</a><a>Tweet</a><a>Print</a> => Share Tweet Print",
                "<span>Lina Oduya</span><time>March 4, 2024</time> => Lina Oduya March 4, 2024",
                "<span><b>Lina Oduya</b></span>March 4 => Lina Oduya March 4",
                "<strong>Oduya</strong><em>March</em> => Oduya March",
                "<span>Reuters</span><img src=x><span>updated</span> => Reuters updated",
                "<b>Iran</b>ian <span>T</span>he <a>Oman</a>i H<sub>2</sub>O <i>Mc</i>Cain => Iranian The Omani H2O"
                        + " McCain",
                "Ira<span class=k></span>nian <span>T</span><span>he</span> end<a>.</a><sup>1</sup> => Iranian The"
                        + " end.¹",
                // footnote marks and raised numerals
                "47<sup><a href=#n1>1</a></sup> died in 2018.<a href=#n2><sup>2</sup></a> => 47[1] died in 2018.[2]",
                "47<span class=footnote-ref>b</span>, 12<a href='/a#_ftn3'>3</a> => 47[b], 12[3]",
                "<b>47</b><sup><a href=#a>1</a>,<a href=#b>2</a></sup> => 47[1],[2]",
                "47<sup>[<a href=#n>1</a>]</sup> 12<sup><a href=#n>[2]</a></sup> => 47[1] 12[2]",
                "47<sup>1</sup> 12<sup>2,3</sup> 9<span style='vertical-align:super'>4</span> => 47¹ 12²,³ 9⁴",
                "3×10<sup>-6</sup> km<sup>2</sup> <sup>235</sup>U 2<sup>1</sup>/<sub>2</sub> => 3×10⁻⁶ km² ²³⁵U 2¹/₂",
                "21<sup>st</sup> 1<sup>er</sup> 2<sup>a</sup> UF<sub>6</sub> C<sub>12</sub> => 21st 1er 2a UF6 C12",
                "See page <a href=#p4>4</a>. <sup>Photo: 4 May</sup> => See page 4. Photo: 4 May",
                // corrections and readings
                "<del>14</del><ins>19</ins> or <s>3</s>4 or <strike>5</strike> 6 => 19 or 4 or 6",
                "<span style='text-decoration: line-through'>14</span>19 sailors => 19 sailors",
                "<p>One <s>two</p><p>Three</p> => One two||Three",
                "<ruby>首<rp>(</rp><rt>しゅ</rt><rp>)</rp>相<rt>しょう</ruby>は => 首相は",
                // XHTML: every element can be closed in its own tag
                "<?xml version='1.0'?><html><head><title/><script"
                        + " src='a'/></head><body><p>One</p><textarea/><p>Two</p></body></html> => One||Two",
                "<html xmlns='http://www.w3.org/1999/xhtml'><script src='a'/><p>One</p></html> => One",
                "<!DOCTYPE html PUBLIC '-//W3C//DTD XHTML 1.0 Strict//EN' 'x'><html><style/><p>One</p></html> => One",
            })
    void aPageGivesWhatAReaderSees(String html, String text) {
        String lines = text.replace('|', '\n') + "\n";
        assertThat(HtmlText.of(html.replace('␊', '\n'))).isEqualTo(lines);
    }

    @Test
    void aStoryThatIsStruckOutAsAWholeIsKept() {
        String story = "The ministers met in Muscat and agreed to reopen the strait. ".repeat(10);
        assertThat(HtmlText.of("<p>Retracted</p><del><p>" + story + "</p></del>"))
                .contains(story.strip());
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            value = {
                "<p>One␊line</p><p>Two &amp; three</p> => One line||Two & three|",
                "One <b>bold</b>␊␊Two => One bold||Two|",
                "One<br/>Two => One||Two|",
                "One␊␊Two␊␊<blockquote><p>Post</p></blockquote> => One||Two||Post|",
                "a<b and c>d, R&D, if x < 5 => a<b and c>d, R&D, if x < 5",
            })
    void aValueIsHtmlIfItHasTagsThatNobodyWritesInProse(String value, String text) {
        assertThat(HtmlText.ofValue(value.replace('␊', '\n'))).isEqualTo(text.replace('|', '\n'));
    }
}
