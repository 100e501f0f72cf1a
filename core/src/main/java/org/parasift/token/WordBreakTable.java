package org.parasift.token;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.parasift.token.WordBreakRules.Left;

/**
 * A state machine that segments text in one forward pass. Its transition table is derived by evaluating {@link
 * WordBreakRules} for every reachable state and class.
 *
 * <p>Some rules look one character ahead (WB6 joins {@code don't} but not {@code don'}). The machine then leaves the
 * position undecided ({@link #OPEN}) until the next character that WB4 does not skip resolves it as {@link #BREAK_OPEN}
 * or {@link #JOIN_OPEN}. {@link #derive} checks that at most one position is undecided at a time.
 */
final class WordBreakTable {
    /** There is a boundary before this character. */
    static final int BREAK = 1;
    /** The position before this character is undecided. */
    static final int OPEN = 2;
    /** The undecided position is a boundary. */
    static final int BREAK_OPEN = 4;
    /** The undecided position is not a boundary. */
    static final int JOIN_OPEN = 8;
    /** The mask of the action bits. The other bits of an entry hold the row of the next state. */
    static final int ACTIONS = 15;

    static final int NEXT_SHIFT = 4;

    /** The length of a row. Entries are indexed by {@code row | class}. */
    static final int ROW = 32;

    /** The initial state. */
    static final int START = 0;

    private WordBreakTable() {}

    /** Builds {@code table[row | class] = nextRow << NEXT_SHIFT | actions}, where a row is a state times ROW. */
    static int[] derive(Set<Tailoring> tailorings) {
        return new Derivation(new WordBreakRules(tailorings)).table();
    }

    /** The context at a position, plus the context and following class of the undecided position, if any. */
    private record State(Left left, @Nullable Left open, WordClass openRight) {
        static final State START = new State(Left.START, null, WordClass.EDGE);

        /** Returns a number that identifies this state. */
        long key() {
            return left.key() | (long) (open == null ? 0 : 1 + open.key()) << 20 | (long) openRight.ordinal() << 40;
        }
    }

    private static final class Derivation {
        private static final WordClass[] CLASSES = WordClass.values();

        private final WordBreakRules rules;
        private final Map<Long, Integer> rows = new HashMap<>();
        private final Deque<State> unseen = new ArrayDeque<>();

        Derivation(WordBreakRules rules) {
            this.rules = rules;
        }

        int[] table() {
            Map<Integer, int[]> entries = new HashMap<>();
            rowOf(State.START);
            while (!unseen.isEmpty()) {
                State state = unseen.remove();
                int[] row = new int[ROW];
                for (WordClass right : CLASSES) {
                    row[right.ordinal()] = entry(state, right);
                }
                entries.put(rowOf(state), row);
            }
            int[] table = new int[entries.size() * ROW];
            for (Map.Entry<Integer, int[]> entry : entries.entrySet()) {
                System.arraycopy(entry.getValue(), 0, table, entry.getKey(), ROW);
            }
            return table;
        }

        private int rowOf(State state) {
            Integer known = rows.get(state.key());
            if (known == null) {
                known = rows.size() * ROW;
                rows.put(state.key(), known);
                unseen.add(state);
            }
            return known;
        }

        private int entry(State state, WordClass right) {
            Left left = state.left();
            if (state.open() != null && right.isSkipped()) {
                return rowOf(new State(left.then(right), state.open(), state.openRight())) << NEXT_SHIFT;
            }
            int actions = 0;
            if (state.open() != null) {
                actions = rules.breaks(state.open(), state.openRight(), right) ? BREAK_OPEN : JOIN_OPEN;
            }
            Left after = left.then(right);
            State next = new State(after, null, WordClass.EDGE);
            // An enum switch would generate an extra class.
            Answer answer = answer(left, right);
            if (answer == Answer.YES) {
                actions |= BREAK;
            } else if (answer == Answer.DEPENDS) {
                if (state.open() != null) {
                    throw new IllegalStateException("two open places at " + state + " before " + right);
                }
                actions |= OPEN;
                next = new State(after, /* open= */ left, right);
            }
            return rowOf(next) << NEXT_SHIFT | actions;
        }

        private enum Answer {
            YES,
            NO,
            DEPENDS
        }

        /** Decides whether there is a boundary, if that is possible without lookahead. */
        private Answer answer(Left left, WordClass right) {
            if (!right.isMid()) { // no other class needs lookahead
                return rules.breaks(left, right, WordClass.EDGE) ? Answer.YES : Answer.NO;
            }
            boolean yes = false;
            boolean no = false;
            for (WordClass next : CLASSES) {
                boolean breaks = !next.isSkipped() && rules.breaks(left, right, next);
                yes |= breaks;
                no |= !breaks && !next.isSkipped();
            }
            return yes && no ? Answer.DEPENDS : yes ? Answer.YES : Answer.NO;
        }
    }
}
