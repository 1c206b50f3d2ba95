import type {JSX} from 'preact';
import {useLayoutEffect, useRef, useState} from 'preact/hooks';
import {Icon} from '../ui/Icon';
import {lazy} from '../ui/lazy';

const Search = lazy<{onDone: () => void}>(() => import('../views/search/Search'));
const SHORTCUT = navigator.userAgent.includes('Mac') ? '⌘K' : 'Ctrl K';

export function SearchButton(): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null);
  const [isOpen, setOpen] = useState(false);
  useLayoutEffect(() => dialog.current?.showModal(), [isOpen]);
  useLayoutEffect(() => {
    // In a terminal, Ctrl+K belongs to the shell, and its event is already handled.
    const open = (event: KeyboardEvent): void => {
      if (event.key === 'k' && (event.ctrlKey || event.metaKey) && !event.altKey && !event.defaultPrevented) {
        event.preventDefault();
        setOpen(last => last || !document.querySelector('dialog[open]'));
      }
    };
    addEventListener('keydown', open);
    return () => removeEventListener('keydown', open);
  }, []);

  function close(): void {
    dialog.current?.close(); // This returns the focus to where it was.
    setOpen(false);
  }

  return <>
    <button class="search-button" aria-keyshortcuts="Control+K Meta+K" onClick={() => setOpen(true)}>
      <Icon name="search" /><span>Search</span><kbd aria-hidden="true">{SHORTCUT}</kbd>
    </button>
    {isOpen && <dialog ref={dialog} class="search-dialog" aria-label="Search the cluster" onCancel={close}
      onClick={event => event.target === dialog.current && close()}>
      <Search onDone={close} />
    </dialog>}
  </>;
}
