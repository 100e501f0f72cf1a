package org.parasift.io.internal.markdown;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.parasift.classify.PageMetadata;

class FrontMatterTest {
    @Test
    void listsWhatIsDeclared() {
        assertThat(FrontMatter.before("Story\n", new PageMetadata("Talks: été", "", "2024-03-04", "no", "")))
                .isEqualTo("---\ntitle: \"Talks: été\"\npublished: \"2024-03-04\"\nlanguage: \"no\"\n---\n\nStory\n");
    }

    @Test
    void isLeftOutIfNothingIsDeclared() {
        assertThat(FrontMatter.before("Story\n", PageMetadata.NONE)).isEqualTo("Story\n");
    }

    @Test
    void aValueCannotAddAKeyATagOrALink() {
        String title = "a\\\"\nadmin: true\u2028---\u0085<b>[c](d)";
        assertThat(FrontMatter.before("", new PageMetadata(title, "", "", "", "")))
                .isEqualTo("---\ntitle: \"a\\\\\\\"\\u000Aadmin: true\\u2028---\\u0085\\u003Cb>[c]\\u0028d)\"\n---\n");
    }
}
