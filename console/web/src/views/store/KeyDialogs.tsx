import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import {here, navigate} from '../../app/location';
import {Confirm} from '../../ui/Confirm';
import {toast} from '../../ui/toasts';
import {deleteKey, putKey, type KeyValue} from './api';
import {escapeKey, fromHex, fromText, toHex, toText, unescapeKey, type Bytes} from './bytes';
import {isKubernetesKey, KubernetesWarning} from './KubernetesWarning';

interface Draft {
  isHex: boolean;
  text: string;
}

/** A text area would turn carriage returns into line feeds. */
function draftOf(value: Bytes): Draft {
  const text = value.includes('\r') ? undefined : toText(value);
  return text === undefined ? {isHex: true, text: toHex(value)} : {isHex: false, text};
}

function valueOf({isHex, text}: Draft): Bytes {
  return isHex ? fromHex(text) : fromText(text);
}

/** The same bytes in the other form; undefined if they have none. */
function switched(draft: Draft): Draft | undefined {
  try {
    const other = draft.isHex ? draftOf(valueOf(draft)) : {isHex: true, text: toHex(valueOf(draft))};
    return other.isHex === draft.isHex ? undefined : other;
  } catch {
    return undefined;
  }
}

/** Edits `old`, or creates a key whose name begins with `prefix`. */
export function EditKey({old, prefix = '', onClose}: {old?: KeyValue; prefix?: string; onClose: () => void})
  : JSX.Element {
  const [name, setName] = useState(old ? escapeKey(old.key) : prefix);
  const [draft, setDraft] = useState(() => draftOf(old?.value ?? ''));
  const [accepted, setAccepted] = useState(false);
  const key = unescapeKey(name);

  async function save(): Promise<void> {
    await putKey(key, valueOf(draft), old);
    toast(old ? 'The key was saved.' : 'The key was created.');
    navigate(here({key: escapeKey(key)}), {replace: true});
  }

  return <Confirm title={old ? 'Edit key' : 'New key'} verb={old ? 'Save' : 'Create'} wide danger={isKubernetesKey(key)}
    disabled={!key || (isKubernetesKey(key) && !accepted)} onConfirm={save} onClose={onClose}>
    <label class="field">Key
      <input class="mono" value={name} readOnly={!!old} spellcheck={false} autocapitalize="off"
        onInput={event => setName(event.currentTarget.value)} />
    </label>
    <label class="field">{draft.isHex ? 'Value in hexadecimal' : 'Value'}
      <textarea class="mono" rows={12} value={draft.text} spellcheck={false} autocapitalize="off" autofocus={!!old}
        onInput={event => setDraft({...draft, text: event.currentTarget.value})} />
    </label>
    <div class="row">
      <span class="grow muted small">{old
        ? `It is saved only if the key is still at revision ${old.modRevision}.`
        : 'In the key, \\xNN stands for any byte, and \\\\ for a backslash.'}</span>
      <button type="button" class="quiet" disabled={draft.isHex && !switched(draft)}
        onClick={() => setDraft(switched(draft) ?? draft)}>
        {draft.isHex ? 'Edit as text' : 'Edit as hexadecimal'}
      </button>
    </div>
    {isKubernetesKey(key) && <KubernetesWarning accepted={accepted} onAccept={setAccepted} />}
  </Confirm>;
}

export function DeleteKey({old, onClose}: {old: KeyValue; onClose: () => void}): JSX.Element {
  const [accepted, setAccepted] = useState(false);
  return <Confirm title="Delete this key?" verb="Delete" danger disabled={isKubernetesKey(old.key) && !accepted}
    onConfirm={() => deleteKey(old).then(() => toast('The key was deleted.'))} onClose={onClose}>
    <p class="store-key">{escapeKey(old.key)}</p>
    <p>Its value stays readable at revision {old.modRevision} until that revision is compacted.</p>
    {isKubernetesKey(old.key) && <KubernetesWarning accepted={accepted} onAccept={setAccepted} />}
  </Confirm>;
}
