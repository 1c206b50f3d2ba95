import './yaml.css';
import type {JSX} from 'preact';
import {discardDraft} from './draft';

interface Props {
  isEdited: boolean;
  canReview: boolean;
  onReview: () => void;
}

export function EditorBar({isEdited, canReview, onReview}: Props): JSX.Element {
  return <div class="row">
    <button class="primary" disabled={!canReview} onClick={onReview}>Review changes</button>
    {isEdited && <button onClick={discardDraft}>Discard</button>}
    <span class="muted small editor-keys">Ctrl+Enter reviews · Ctrl+F searches · Ctrl+] and Ctrl+[ indent</span>
  </div>;
}
