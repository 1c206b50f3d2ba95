import {StateEffect, StateField} from '@codemirror/state';
import {Decoration, EditorView, type DecorationSet} from '@codemirror/view';

const REJECTED = Decoration.line({class: 'cm-rejected'});
const setMarks = StateEffect.define<DecorationSet>();

/** The marks of rejected lines. They move with their lines while the user types. */
export const MARKS = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (marks, {effects, changes}) =>
    effects.reduce((last, effect) => effect.is(setMarks) ? effect.value : last, marks.map(changes)),
  provide: field => EditorView.decorations.from(field),
});

/** Marks only these lines, and scrolls to the first. */
export function markLines(editor: EditorView, lines: number[]): void {
  const {doc} = editor.state;
  const starts = [...new Set(lines)].map(line => doc.line(Math.min(line, doc.lines)).from).sort((a, b) => a - b);
  editor.dispatch({effects: setMarks.of(Decoration.set(starts.map(start => REJECTED.range(start))))});
  if (starts[0] !== undefined) {
    // Only the editor scrolls, so that the reason above it stays in view.
    editor.scrollDOM.scrollTop = editor.lineBlockAt(starts[0]).top - 3 * editor.defaultLineHeight;
  }
}
