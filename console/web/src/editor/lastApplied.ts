// The annotation of kubectl apply repeats the whole object in one line, which invites edits in the wrong place.
import {foldEffect, foldedRanges, unfoldEffect} from '@codemirror/language';
import type {EditorView} from '@codemirror/view';

const ANNOTATION = /^( +kubectl\.kubernetes\.io\/last-applied-configuration: \|)\n +\{.*/m;

function rangeIn(editor: EditorView): {from: number; to: number} | null {
  const match = ANNOTATION.exec(editor.state.doc.toString());
  return match && {from: match.index + (match[1]?.length ?? 0), to: match.index + match[0].length};
}

export function foldLastApplied(editor: EditorView): void {
  const range = rangeIn(editor);
  if (range) {
    editor.dispatch({effects: foldEffect.of(range)});
  }
}

/** Runs a change of the text, after which the annotation is folded unless the user had unfolded it. */
export function keepingFold(editor: EditorView, change: () => void): void {
  const range = rangeIn(editor);
  let folds = !range;
  if (range) {
    foldedRanges(editor.state).between(range.from, range.to, () => void (folds = true));
    editor.dispatch({effects: unfoldEffect.of(range)});
  }
  change();
  if (folds) {
    foldLastApplied(editor);
  }
}
