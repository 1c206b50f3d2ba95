import {HighlightStyle} from '@codemirror/language';
import {EditorView} from '@codemirror/view';
import {tags} from '@lezer/highlight';

/** Every color is a token, so the editor follows the light and dark themes. */
export const THEME = EditorView.theme({
  '&': {maxHeight: 'inherit', color: 'var(--text)', fontSize: 'var(--text-sm)'},
  '&.cm-focused': {outline: 'none'},
  '.cm-scroller': {overflow: 'auto', fontFamily: 'var(--mono)', lineHeight: '1.55'},
  '.cm-content': {minHeight: '8rem', padding: 'var(--space-2) 0', caretColor: 'var(--text)'},
  '.cm-gutters': {border: 'none', background: 'var(--sunken)', color: 'var(--muted)'},
  '.cm-lineNumbers .cm-gutterElement': {minWidth: '2.25rem'},
  '.cm-foldPlaceholder': {border: 'none', background: 'var(--sunken)', color: 'var(--muted)'},
  '.cm-rejected': {background: 'var(--bad-soft)', boxShadow: 'inset 3px 0 var(--bad)'},
  '.cm-specialChar': {color: 'var(--bad)'},
  '.cm-searchMatch': {background: 'var(--warn-soft)'},
  '.cm-searchMatch-selected': {outline: '1px solid var(--warn)'},
  '.cm-panels': {zIndex: '1', borderColor: 'var(--border)', background: 'var(--sunken)', color: 'var(--text)'},
  '.cm-button, .cm-textfield': {
    border: '1px solid var(--border-strong)', borderRadius: 'var(--radius)', background: 'var(--surface)',
    fontSize: 'var(--text-xs)',
  },
});

export const HIGHLIGHTING = HighlightStyle.define([
  {tag: tags.propertyName, color: 'var(--series-1)'},
  {tag: [tags.string, tags.attributeValue], color: 'var(--series-3)'},
  {tag: [tags.labelName, tags.typeName, tags.keyword], color: 'var(--series-2)'},
  {tag: [tags.comment, tags.meta, tags.punctuation], color: 'var(--muted)'},
]);
