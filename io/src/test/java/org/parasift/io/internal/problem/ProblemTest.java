package org.parasift.io.internal.problem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.parasift.io.document.InvalidInputException;
import org.parasift.io.internal.files.InputFiles;
import org.parasift.io.internal.stream.IoMessages;
import org.parasift.io.internal.stream.MalformedDataException;
import org.parasift.io.internal.stream.Notices;

class ProblemTest {
    private static final Problem MISNUMBERED =
            Problem.of("paragraph 'x'", "its number").see(Setting.PARAGRAPH_COLUMN);

    @Test
    void eachFrontEndNamesTheSettingInItsOwnWay() {
        Problem problem = MISNUMBERED.at("a.csv", 7).and("its id is '17'");
        assertThat(problem)
                .hasToString("a.csv:7: paragraph 'x' (expected its number; see --paragraph-column); its id is '17'");
        assertThat(problem.in(ReadOptionsWording.JAVA))
                .isEqualTo(
                        "a.csv:7: paragraph 'x' (expected its number; see ReadOptions.withParagraph); its id is '17'");
        assertThat(problem.in(Wording.NO_SETTINGS))
                .isEqualTo("a.csv:7: paragraph 'x' (expected its number); its id is '17'");
    }

    @Test
    void theUsersTextIsNeverTakenForAnOption() {
        Problem problem = Problem.of("label --lenient; see --text-column")
                .withRemedy(Phrase.naming(Setting.TEXT_COLUMN, "--lenient").plus(" reads that"))
                .at("see --from text.csv");
        assertThat(problem.in(ReadOptionsWording.JAVA))
                .isEqualTo("see --from text.csv: label --lenient; see --text-column"
                        + " (ReadOptions.withText(\"--lenient\") reads that)");
    }

    @Test
    void aRemedyLosesOnlyTheClausesThatAFrontEndCannotFollow() {
        Phrase remedy = Phrase.clauses(
                ", or ", Phrase.see(Setting.STRICT), Phrase.of("convert it"), Phrase.see(Setting.LENIENT));
        assertThat(remedy.text(CommandLineWording.OPTIONS)).isEqualTo("see --strict, or convert it, or see --lenient");
        assertThat(remedy.text(ReadOptionsWording.JAVA)).isEqualTo("convert it, or see ReadOptions.withLenient");
        assertThat(remedy.text(Wording.NO_SETTINGS)).isEqualTo("convert it");
    }

    @Test
    void optionsThatBelongTogetherCanBeCopied() {
        Phrase both = Phrase.together(
                List.of(Phrase.naming(Setting.ARTICLE_COLUMN, "url"), Phrase.naming(Setting.PARAGRAPH_COLUMN, "")));
        assertThat(both.text(CommandLineWording.OPTIONS)).isEqualTo("--article-column 'url' --paragraph-column \"\"");
        assertThat(both.text(ReadOptionsWording.JAVA))
                .isEqualTo("ReadOptions.withArticle(\"url\") and ReadOptions.withParagraph(\"\")");
    }

    @Test
    void aRemedyAfterASentenceIsASentence() {
        Problem problem = Problem.of("the model is poor.")
                .withRemedy(Phrase.of("Train with ").plus(Setting.FROM_SCRATCH).plus("."));
        assertThat(problem).hasToString("the model is poor. Train with --from-scratch.");
        assertThat(problem.in(Wording.NO_SETTINGS)).isEqualTo("the model is poor.");
    }

    @Test
    void eachFrontEndNamesTheLineInItsOwnWay() {
        Wording fromZero = new Wording() {
            @Override
            public Optional<String> name(Setting setting, Optional<Value> value) {
                return Optional.empty();
            }

            @Override
            public String line(String file, long line) {
                return "position " + (line - 1);
            }
        };
        Notices notices = new Notices();
        notices.skip("the text 'a.csv:3'", Phrase.line("a.csv", 3));
        notices.skip("the text 'a.csv:3'", Phrase.line("a.csv", 9));
        assertThat(notices.lines()).containsExactly("a.csv:3, a.csv:9: the text 'a.csv:3', skipped");
        assertThat(notices.problems().getFirst().in(fromZero))
                .isEqualTo("position 2, position 8: the text 'a.csv:3', skipped");
    }

    @Test
    void theSummaryHasTheWholeCauseAndNothingElse() {
        Problem problem = Problem.of("no column 'size (cm); net'", "a text")
                .withDetail(" at byte 12")
                .see(Setting.TEXT_COLUMN)
                .at("12:30: news.csv", 7)
                .endingFile();
        assertThat(problem.summary()).isEqualTo("no column 'size (cm); net'");
        assertThat(problem.fixedTo(Wording.NO_SETTINGS).summary()).isEqualTo(problem.summary());
    }

    @Test
    void aCauseIsNeverLeftOut() {
        Problem problem = Problem.of(Phrase.of(Setting.TEXT_COLUMN, "2").plus(" selects a name"));
        assertThat(problem.in(Wording.NO_SETTINGS)).isEqualTo("--text-column 2 selects a name");
        assertThat(problem.mentionsSetting()).isTrue();
        assertThat(Problem.of("see --lenient").mentionsSetting()).isFalse();
    }

    @Test
    void theKindDoesNotDependOnTheWords() {
        assertThat(Problem.of("label '; the rest of the file was not read'").leavesRestUnread())
                .isFalse();
        assertThat(MISNUMBERED
                        .endingFile()
                        .at("a.csv")
                        .fixedTo(Wording.NO_SETTINGS)
                        .leavesRestUnread())
                .isTrue();
    }

    @Test
    void theExceptionForJavaKeepsTheProblemForOtherFrontEnds() {
        InvalidInputException invalid = InputFiles.invalid("a.csv", new MalformedDataException(7, MISNUMBERED));
        assertThat(invalid).hasMessage("a.csv:7: paragraph 'x' (expected its number; see ReadOptions.withParagraph)");
        assertThat(IoMessages.problemOf(invalid)).isEqualTo(MISNUMBERED.at("a.csv", 7));
    }
}
