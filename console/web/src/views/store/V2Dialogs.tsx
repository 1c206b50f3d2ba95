import type {JSX} from 'preact';
import {useState} from 'preact/hooks';
import {here, navigate} from '../../app/location';
import {Confirm} from '../../ui/Confirm';
import {Notice} from '../../ui/states';
import {toast} from '../../ui/toasts';
import {deleteNode, parentOf, putNode, type V2Node} from './v2';

/** Edits `old`, or creates a key or a directory in `directory`. */
export function EditNode({old, directory = '', onClose}: {old?: V2Node; directory?: string; onClose: () => void})
  : JSX.Element {
  const [key, setKey] = useState(old?.key ?? `${directory}/`);
  const [value, setValue] = useState(old?.value ?? '');
  const [ttl, setTtl] = useState(String(old?.ttl ?? ''));
  const [isDirectory, setDirectory] = useState(false);

  async function save(): Promise<void> {
    const condition = old ? {prevIndex: old.modifiedIndex} : {prevExist: false, dir: isDirectory};
    await putNode(key, isDirectory ? undefined : value, {...condition, ttl});
    toast(old ? 'The key was saved.' : `The ${isDirectory ? 'directory' : 'key'} was created.`);
  }

  return <Confirm title={old ? 'Edit key' : 'New key or directory'} verb={old ? 'Save' : 'Create'} wide
    disabled={key.endsWith('/') || !key} onConfirm={save} onClose={onClose}>
    <label class="field">Key
      <input class="mono" value={key} readOnly={!!old} spellcheck={false} autocapitalize="off"
        onInput={event => setKey(event.currentTarget.value)} />
    </label>
    {!old && <label class="store-accept">
      <input type="checkbox" checked={isDirectory} onChange={event => setDirectory(event.currentTarget.checked)} />
      Directory
    </label>}
    {!isDirectory && <label class="field">Value
      <textarea class="mono" rows={10} value={value} spellcheck={false} autocapitalize="off" autofocus={!!old}
        onInput={event => setValue(event.currentTarget.value)} />
    </label>}
    {/[\r\ufffd]/.test(old?.value ?? '') && <Notice tone="warn">
      This value has carriage returns or bytes that are not UTF-8. Saving it here replaces them.
    </Notice>}
    <label class="field">TTL in seconds
      <input type="number" min={1} placeholder="none" value={ttl}
        onInput={event => setTtl(event.currentTarget.value)} />
    </label>
  </Confirm>;
}

export function DeleteNode({old, onClose}: {old: V2Node; onClose: () => void}): JSX.Element {
  async function remove(): Promise<void> {
    await deleteNode(old);
    toast(`The ${old.dir ? 'directory' : 'key'} was deleted.`);
    navigate(here({directory: parentOf(old.key ?? ''), key: ''}), {replace: true});
  }

  return <Confirm title={old.dir ? 'Delete this directory and everything in it?' : 'Delete this key?'} verb="Delete"
    danger onConfirm={remove} onClose={onClose}>
    <p class="store-key">{old.key}</p>
    <p>The v2 tree has no revisions, so this cannot be undone.</p>
  </Confirm>;
}
