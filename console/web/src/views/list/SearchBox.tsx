import './list.css';
import type {JSX} from 'preact';
import {useEffect, useRef} from 'preact/hooks';
import {useParameter} from '../../app/location';
import {Icon} from '../../ui/Icon';

/** Edits the parameter "search". The key "/" focuses it; Enter and Down go to the first link of the class "object". */
export function SearchBox({placeholder}: {placeholder: string}): JSX.Element {
  const [search, setSearch] = useParameter('search');
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    const focus = (event: KeyboardEvent): void => {
      const isTyping = (event.target as Element).closest('input:not([type=checkbox]), textarea, select, dialog');
      if (event.key === '/' && !isTyping && !(event.ctrlKey || event.metaKey)) {
        event.preventDefault();
        input.current?.focus();
        input.current?.select();
      }
    };
    addEventListener('keydown', focus);
    return () => removeEventListener('keydown', focus);
  }, []);

  function leave(event: KeyboardEvent): void {
    if ((event.key === 'ArrowDown' || event.key === 'Enter') && !event.isComposing) {
      event.preventDefault();
      document.querySelector<HTMLElement>('main a.object')?.focus();
    }
  }

  return <label class="search-box">
    <Icon name="search" />
    <input ref={input} type="search" aria-label="Search" aria-keyshortcuts="/" placeholder={placeholder} value={search}
      spellcheck={false} autocapitalize="off" onInput={event => setSearch(event.currentTarget.value)}
      onKeyDown={leave} />
    {!search && <kbd aria-hidden="true">/</kbd>}
  </label>;
}
