import {defaultKeymap, history, historyKeymap} from '@codemirror/commands';
import {yaml} from '@codemirror/lang-yaml';
import {foldGutter, foldKeymap, syntaxHighlighting} from '@codemirror/language';
import {search, searchKeymap} from '@codemirror/search';
import {Compartment, EditorState, Transaction, type ChangeSpec, type Extension} from '@codemirror/state';
import {EditorView, highlightSpecialChars, keymap, lineNumbers} from '@codemirror/view';
import type {JSX} from 'preact';
import {useLayoutEffect, useMemo, useRef} from 'preact/hooks';
import {foldLastApplied, keepingFold} from './lastApplied';
import {MARKS, markLines} from './marks';
import type {CodeEditorProps} from './props';
import {HIGHLIGHTING, THEME} from './theme';

const NONCE = document.querySelector<HTMLMetaElement>('meta[name=style-nonce]')?.content ?? '';

const BASICS: Extension = [
  EditorView.cspNonce.of(NONCE), THEME, EditorView.lineWrapping, lineNumbers(), highlightSpecialChars(), history(),
  search({top: true}), keymap.of([...defaultKeymap, ...historyKeymap, ...searchKeymap, ...foldKeymap]), MARKS,
  // A carriage return is part of the value, and would otherwise be lost.
  EditorState.lineSeparator.of('\n'),
];

export default function CodeMirror(props: CodeEditorProps): JSX.Element {
  const {value, label, rejected, language = 'yaml'} = props;
  const readOnly = props.readOnly || !props.onChange;
  const parent = useRef<HTMLDivElement>(null);
  const editor = useRef<EditorView | undefined>(undefined);
  const settings = useMemo(() => new Compartment(), []);
  const latest = useRef(props);
  latest.current = props;

  useLayoutEffect(() => {
    const submit = (): boolean => {
      latest.current.onSubmit?.();
      return latest.current.onSubmit !== undefined;
    };
    const reporting = EditorView.updateListener.of(({docChanged, transactions, state}) => {
      if (docChanged && !transactions.some(each => each.annotation(Transaction.remote))) {
        latest.current.onChange?.(state.doc.toString());
      }
    });
    const extensions = [keymap.of([{key: 'Mod-Enter', run: submit}]), BASICS, settings.of([]), reporting];
    editor.current = new EditorView({parent: parent.current ?? undefined, doc: value, extensions});
    return () => editor.current?.destroy();
  }, []);

  useLayoutEffect(() => editor.current?.dispatch({effects: settings.reconfigure([
    EditorState.readOnly.of(readOnly),
    EditorView.contentAttributes.of({'aria-label': label}),
    language === 'yaml' ? [yaml(), syntaxHighlighting(HIGHLIGHTING), foldGutter()] : [],
  ])}), [readOnly, label, language]);

  useLayoutEffect(() => editor.current && foldLastApplied(editor.current), []);

  useLayoutEffect(() => {
    const view = editor.current;
    const shown = view?.state.doc.toString() ?? value;
    if (view && shown !== value) {
      const annotations = [Transaction.remote.of(true), Transaction.addToHistory.of(false)];
      keepingFold(view, () => view.dispatch({changes: replacement(shown, value), annotations}));
    }
  }, [value]);

  useLayoutEffect(() => editor.current && markLines(editor.current, rejected ?? []), [rejected]);

  return <div ref={parent} class="code-editor" />;
}

/** Replaces only what lies between the common start and end, so that the cursor and the scroll position stay. */
function replacement(before: string, after: string): ChangeSpec {
  const shorter = Math.min(before.length, after.length);
  let [start, end] = [0, 0];
  while (start < shorter && before[start] === after[start]) {
    start++;
  }
  while (end < shorter - start && before.at(-1 - end) === after.at(-1 - end)) {
    end++;
  }
  return {from: start, to: before.length - end, insert: after.slice(start, after.length - end)};
}
