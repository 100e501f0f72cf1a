package org.parasift.io.internal.write;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JoinedTextsTest {
    @Test
    void textsOneBehindTheOtherStayOnLinesOfTheirOwnWithOneMark() {
        JoinedTexts joint = new JoinedTexts(true, false);
        String all = joint.next("\uFEFFa") + joint.next("") + joint.next("\uFEFFb\n") + joint.next("c\n");
        assertThat(all).isEqualTo("\uFEFFa\nb\nc\n");
        assertThat(new JoinedTexts(false, true).next("\uFEFFd")).isEqualTo("\nd");
    }
}
