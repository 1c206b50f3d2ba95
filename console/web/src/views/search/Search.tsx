import './search.css';
import type {JSX} from 'preact';
import {useId, useLayoutEffect, useRef, useState} from 'preact/hooks';
import {navigate} from '../../app/location';
import {Icon} from '../../ui/Icon';
import {Badge} from '../../ui/layout';
import {Empty} from '../../ui/states';
import {useResults} from './results';

export default function Search({onDone}: {onDone: () => void}): JSX.Element {
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const [query, setQuery] = useState('');
  const {hits, isLoading, gaps} = useResults(query);
  // A link rather than an index, so that results that arrive later do not change the choice.
  const [chosen, choose] = useState<string>();
  const current = Math.max(0, hits.findIndex(hit => hit.href === chosen));
  useLayoutEffect(() => input.current?.focus(), []);
  useLayoutEffect(() => void document.getElementById(`${id}-${current}`)?.scrollIntoView({block: 'nearest'}),
    [current, query]);

  function press(event: KeyboardEvent): void {
    const hit = hits[current];
    if (!hit || event.isComposing || !['Enter', 'ArrowDown', 'ArrowUp'].includes(event.key)) {
      return;
    }
    event.preventDefault();
    if (event.key === 'Enter') {
      onDone();
      navigate(hit.href);
    } else {
      choose(hits.at((current + (event.key === 'ArrowDown' ? 1 : -1)) % hits.length)?.href);
    }
  }

  return <div class="search-panel">
    <div class="search-query">
      <Icon name="search" />
      <input ref={input} type="text" role="combobox" aria-label="Name" aria-expanded aria-controls={id}
        aria-activedescendant={hits.length > 0 ? `${id}-${current}` : undefined} value={query} maxLength={300}
        placeholder="Object, kind, namespace or page" spellcheck={false} autocapitalize="off" autocomplete="off"
        onKeyDown={press} onInput={event => {
          setQuery(event.currentTarget.value);
          choose(undefined);
        }} />
      {isLoading && <span class="spinner" />}
      <button class="quiet" aria-label="Close" onClick={onDone}><Icon name="close" /></button>
    </div>
    <div id={id} role="listbox" aria-label="Results" aria-busy={isLoading}>
      {hits.map(({href, label, detail, type}, index) => <a key={href} id={`${id}-${index}`} href={href} role="option"
        aria-selected={index === current} tabIndex={-1} onClick={onDone}>
        <span class="truncate">{label}</span> <span class="truncate muted small">{detail}</span> <Badge>{type}</Badge>
      </a>)}
    </div>
    <div role="status">
      {hits.length === 0 && <Empty title={isLoading ? 'Searching…' : 'No name matches'} />}
      <p class="muted small">{gaps.join(' ') || '↑ ↓ select · Enter opens · "deploy web" searches one kind'}</p>
    </div>
  </div>;
}
